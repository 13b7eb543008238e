// SPDX-License-Identifier: GPL-3.0-or-later
#include "theme/fonts.h"

#include <QFile>
#include <QFontDatabase>
#include <QtEndian>
#include <algorithm>
#include <array>
#include <cmath>

#include "resources.h"
#include "theme/palette.h"

namespace lockstep::theme {

namespace {

using drawing::Face;
using drawing::Weight;
using namespace Qt::StringLiterals;

QString fileFor(Face face, Weight weight) {
    const bool isBold = weight == Weight::semibold || weight == Weight::bold;
    if (face == Face::code)
        return isBold ? u":/fonts/JetBrainsMono-Bold.ttf"_s
                      : u":/fonts/JetBrainsMono-Regular.ttf"_s;
    switch (weight) {
        case Weight::regular: return u":/fonts/Inter-Regular.otf"_s;
        case Weight::medium: return u":/fonts/Inter-Medium.otf"_s;
        case Weight::semibold: return u":/fonts/Inter-SemiBold.otf"_s;
        case Weight::bold: return u":/fonts/Inter-Bold.otf"_s;
    }
    return {};
}

quint32 numberAt(const QByteArray& font, qsizetype place) {
    return place + 4 <= font.size() ? qFromBigEndian<quint32>(font.constData() + place) : 0;
}

quint16 shortAt(const QByteArray& font, qsizetype place) {
    return place + 2 <= font.size() ? qFromBigEndian<quint16>(font.constData() + place)
                                    : quint16{0};
}

// Both families draw -> as an arrow and != as ≠: fine in code, but here a key may be called wow!
// and its value begin with =. Qt 6.4 cannot switch such features off, so they lose their names in
// the font's list of features (OpenType, "GSUB" and "Feature List Table") and are never found. A
// space for the last letter leaves that list in its order, which browsers check.
void removeLigatures(QByteArray& font) {
    static constexpr std::array ligatures{"calt", "clig", "dlig", "hlig", "liga"};
    constexpr qsizetype tablesStart = 12;
    constexpr qsizetype tableLength = 16;
    constexpr qsizetype featureLength = 6;
    for (qsizetype table = 0; table < shortAt(font, 4); ++table) {
        const qsizetype record = tablesStart + table * tableLength;
        if (font.mid(record, 4) != "GSUB") continue;
        const qsizetype substitutions = numberAt(font, record + 8);
        const qsizetype list = substitutions + shortAt(font, substitutions + 6);
        for (qsizetype feature = 0; feature < shortAt(font, list); ++feature) {
            const qsizetype name = list + 2 + feature * featureLength;
            const bool isLigature =
                std::any_of(ligatures.begin(), ligatures.end(),
                            [&](const char* one) { return font.mid(name, 4) == one; });
            if (isLigature) font[name + 3] = ' ';
        }
    }
}

std::size_t slot(Face face, Weight weight) {
    return static_cast<std::size_t>(face) * 4 + static_cast<std::size_t>(weight);
}

QByteArray read(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return {};
    QByteArray font = file.readAll();
    removeLigatures(font);
    return font;
}

QFont makeFont(Face face, Weight weight, int pixels) {
    QFont font(familyName(face));
    font.setPixelSize(pixels);
    font.setWeight(static_cast<QFont::Weight>(weightNumber(weight)));
    // Unhinted letters keep their widths at any zoom; grey smoothing looks the same everywhere.
    font.setHintingPreference(QFont::PreferNoHinting);
    font.setStyleStrategy(QFont::PreferAntialias);
    return font;
}

}  // namespace

FontSet FontSet::make() {
    FontSet set;
    for (const Face face : {Face::words, Face::code})
        for (const Weight weight :
             {Weight::regular, Weight::medium, Weight::semibold, Weight::bold})
            set.fonts_[slot(face, weight)] = makeFont(face, weight, designSize);
    return set;
}

const QFont& FontSet::font(Face face, Weight weight) const {
    loadFonts();
    return fonts_[slot(face, weight)];
}

void loadFonts() {
    static const bool loaded = [] {
        initResources();
        for (const Weight weight :
             {Weight::regular, Weight::medium, Weight::semibold, Weight::bold})
            QFontDatabase::addApplicationFontFromData(read(fileFor(Face::words, weight)));
        for (const Weight weight : {Weight::regular, Weight::bold})
            QFontDatabase::addApplicationFontFromData(read(fileFor(Face::code, weight)));
        return true;
    }();
    Q_UNUSED(loaded);
}

QString familyName(Face face) { return QString::fromLatin1(fontFamily(face)); }

QByteArray fontFile(Face face, Weight weight) {
    initResources();
    return read(fileFor(face, weight));
}

void warmLetters(QPainter& painter) {
    QString letters;
    for (char letter = ' '; letter <= '~'; ++letter)
        letters += QLatin1Char(letter);
    const double scale = painter.transform().m11();
    for (int quarter = 0; quarter < 4; ++quarter)
        painter.drawText(QPointF(quarter / (4 * scale), 0), letters);
}

QFont widgetFont(double scale) {
    loadFonts();
    return makeFont(Face::words, Weight::regular, static_cast<int>(std::lround(13 * scale)));
}

}  // namespace lockstep::theme
