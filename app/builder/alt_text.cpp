// SPDX-License-Identifier: GPL-3.0-or-later
#include "builder/alt_text.h"

#include "base/text.h"

namespace lockstep::builder {

std::string describeFrame(const Document& document, std::size_t index,
                          const figures::Diagram& diagram, const drawing::Figure& page,
                          const PlacedFrame& placed) {
    const Frame& frame = document.frames[index];
    if (document.hidden.empty() && frame.hidden.empty() && frame.labels.empty())
        return diagram.description.text;
    std::vector<std::string> sentences;
    for (const FrameItem& item : placed.items) {
        const drawing::Mark& mark = page.marks[item.mark];
        if (mark.role == drawing::Role::node && !mark.description.empty())
            sentences.push_back(mark.description.text);
    }
    for (const PlacedLabel& label : placed.labels)
        if (const auto edited = frame.labels.find(label.key);
            edited != frame.labels.end() && !edited->second.empty())
            sentences.push_back("A label says “" + edited->second + "”.");
    return text::join(sentences, " ");
}

}  // namespace lockstep::builder
