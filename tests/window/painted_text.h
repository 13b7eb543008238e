// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out which text a window paints and where, without asking its widgets.
#pragma once

#include <QImage>
#include <QPaintEngine>
#include <QPainter>
#include <QWidget>
#include <vector>

namespace lockstep::testing {

struct PaintedRun {
    QString text;
    QRect bounds;  // in the window, before any clipping
};

class TextRecorder final : public QPaintDevice {
public:
    static std::vector<PaintedRun> record(QWidget& window) {
        TextRecorder recorder(window);
        window.render(&recorder);
        return recorder.engine_.runs;
    }

    QPaintEngine* paintEngine() const override { return &engine_; }

protected:
    int metric(PaintDeviceMetric which) const override {
        switch (which) {
            case PdmWidth: return window_.width();
            case PdmHeight: return window_.height();
            case PdmDepth: return window_.depth();
            case PdmDevicePixelRatio: return 1;
            case PdmDevicePixelRatioScaled: return static_cast<int>(devicePixelRatioFScale());
            default: return window_.logicalDpiY();
        }
    }

private:
    struct Engine final : QPaintEngine {
        Engine() : QPaintEngine(AllFeatures) {}

        bool begin(QPaintDevice*) override { return true; }
        bool end() override { return true; }
        Type type() const override { return User; }
        void updateState(const QPaintEngineState&) override {}
        void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
        void drawPath(const QPainterPath&) override {}
        using QPaintEngine::drawPolygon;
        void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
        void drawTextItem(const QPointF& at, const QTextItem& item) override {
            const QRectF box(at.x(), at.y() - item.ascent(), item.width(),
                             item.ascent() + item.descent());
            runs.push_back({item.text(), painter()->deviceTransform().mapRect(box).toRect()});
        }

        std::vector<PaintedRun> runs;
    };

    explicit TextRecorder(const QWidget& window) : window_(window) {}

    const QWidget& window_;
    mutable Engine engine_;
};

// The consecutive runs that spell this text apart from its white space, or none.
inline std::vector<PaintedRun> findPainted(QWidget& window, const QString& text) {
    const auto squeezed = [](const QString& words) { return words.simplified().remove(u' '); };
    const QString wanted = squeezed(text);
    QString all;
    std::vector<std::size_t> runOf;
    std::vector<PaintedRun> runs = TextRecorder::record(window);
    std::erase_if(runs, [&](const PaintedRun& run) { return squeezed(run.text).isEmpty(); });
    for (std::size_t i = 0; i < runs.size(); ++i) {
        all += squeezed(runs[i].text);
        runOf.resize(static_cast<std::size_t>(all.size()), i);
    }
    const qsizetype start = all.indexOf(wanted);
    if (start < 0 || wanted.isEmpty()) return {};
    const auto runAt = [&](qsizetype character) {
        return runs.begin() +
               static_cast<std::ptrdiff_t>(runOf[static_cast<std::size_t>(character)]);
    };
    return {runAt(start), runAt(start + wanted.size() - 1) + 1};
}

}  // namespace lockstep::testing
