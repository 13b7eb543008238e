// SPDX-License-Identifier: GPL-3.0-or-later
// The editor's right column: the selected stop's title, text, emphasis and questions.
#pragma once

#include <QBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QWidget>
#include <functional>
#include <optional>
#include <vector>

#include "window/author/editor.h"

namespace lockstep::window::author {

class TextField;

// Its widgets are rebuilt after every edit other than typing. Their object names identify them
// across rebuilds, so that the focus stays where it was.
class Inspector final : public QWidget {
    Q_OBJECT

public:
    Inspector(Editor& editor, Files& files);

private:
    using Setter = std::function<Document::Error(Document&, const std::string&)>;
    using Question = authoring::Stop::Question;

    void rebuild();
    void focusOn(const QString& name);
    void showPosition();
    void addIntroduction();
    void addHeader(const authoring::Stop& stop);
    void addTitles(const authoring::Stop& stop);
    void addTexts(const authoring::Stop& stop);
    void addEmphasis(const lesson::Emphasis& emphasis);
    void addQuestion(const Question& question, std::size_t index);
    void addAnswerCard(const Question& question, std::size_t index);
    QWidget* makeChoice(const Question& question, std::size_t index, std::size_t choice);
    void showProposals(bool inDiagram);
    void addProposals(const std::vector<authoring::Proposal>& proposals);

    QHBoxLayout* addCaption(const QString& text);
    TextField* makeField(const QString& name, const QString& label, const std::string& text,
                         int minLines, const Setter& set);
    TextField* makeQuestionField(const QString& label, const std::string& text,
                                 const authoring::QuestionField& field);
    QPushButton* makeButton(const QString& name, const QString& label, const char* role,
                            const std::function<void()>& work);
    QPushButton* makeRemoveButton(const QString& name, const QString& label,
                                  const Editor::Edit& edit);

    Editor& editor_;
    QScrollArea* scroll_ = nullptr;
    QWidget* content_ = nullptr;
    QVBoxLayout* column_ = nullptr;
    QWidget* awayNote_ = nullptr;
    std::size_t shownStop_ = 0;
    std::size_t slotCount_ = 0;
    std::optional<std::vector<authoring::Proposal>> proposals_;  // while the author chooses one
};

}  // namespace lockstep::window::author
