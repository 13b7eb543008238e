// SPDX-License-Identifier: GPL-3.0-or-later
// Holds the menu or form that the builder has open.
#pragma once

#include "builder/controller.h"
#include "session/diagram/form_host.h"

namespace lockstep::builder {

// A form refers to the document, so it closes when anything else changes the document.
class PopupHost final : public session::FormHost {
public:
    explicit PopupHost(BuilderController& controller);

    // Null closes the open form.
    void open(const std::shared_ptr<const figures::Form>& next);

    const session::OpenForm* form() const override { return open_ ? &*open_ : nullptr; }
    void setField(std::size_t index, const std::string& value, bool isDragging = false) override;
    void submitForm() override;
    void pressButton(std::size_t index) override;
    void closeForm() override { open(nullptr); }

    session::Notifier<PopupHost> changed;

private:
    bool commit(std::size_t changedField);

    std::optional<session::OpenForm> open_;
    std::size_t formCount_ = 0;
    bool isCommitting_ = false;
    session::Lifetime lifetime_;
};

}  // namespace lockstep::builder
