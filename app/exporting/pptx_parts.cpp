// SPDX-License-Identifier: GPL-3.0-or-later
#include "exporting/pptx_parts.h"

#include "drawing/slide_page.h"
#include "exporting/pptx_geometry.h"
#include "exporting/pptx_shapes.h"
#include "exporting/series.h"
#include "svg/xml.h"

namespace lockstep::exporting {
namespace {

using drawing::Ink;

const std::string officeTypes = "application/vnd.openxmlformats-officedocument.presentationml.";
const std::string relationTypes =
    "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";

// Relations are numbered from 1 in their order.
struct Relation {
    std::string kind;
    std::string target;
};

std::string relations(const std::vector<Relation>& all) {
    std::string xml = std::string(xmlHead) +
                      "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/"
                      "relationships\">";
    for (std::size_t i = 0; i < all.size(); ++i) {
        const bool isWhole = all[i].kind.find(':') != std::string::npos;
        xml += "<Relationship" + attribute("Id", "rId" + std::to_string(i + 1)) +
               attribute("Type", isWhole ? all[i].kind : relationTypes + all[i].kind) +
               attribute("Target", all[i].target) + "/>";
    }
    return xml + "</Relationships>";
}

std::string contentTypes(std::size_t slides) {
    std::string xml =
        std::string(xmlHead) +
        "<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\"><Default "
        "Extension=\"rels\" "
        "ContentType=\"application/vnd.openxmlformats-package.relationships+xml\""
        "/><Default Extension=\"xml\" ContentType=\"application/xml\"/>"
        "<Default Extension=\"png\" ContentType=\"image/png\"/>"
        "<Default Extension=\"jpeg\" ContentType=\"image/jpeg\"/>";
    const auto add = [&](const std::string& part, const std::string& type) {
        xml +=
            "<Override" + attribute("PartName", "/" + part) + attribute("ContentType", type) + "/>";
    };
    const std::string theme = "application/vnd.openxmlformats-officedocument.theme+xml";
    add("ppt/presentation.xml", officeTypes + "presentation.main+xml");
    add("ppt/slideMasters/slideMaster1.xml", officeTypes + "slideMaster+xml");
    add("ppt/slideLayouts/slideLayout1.xml", officeTypes + "slideLayout+xml");
    add("ppt/notesMasters/notesMaster1.xml", officeTypes + "notesMaster+xml");
    add("ppt/theme/theme1.xml", theme);
    add("ppt/theme/theme2.xml", theme);
    add("ppt/presProps.xml", officeTypes + "presProps+xml");
    add("ppt/viewProps.xml", officeTypes + "viewProps+xml");
    add("ppt/tableStyles.xml", officeTypes + "tableStyles+xml");
    for (std::size_t number = 1; number <= slides; ++number) {
        add(slidePath(number), officeTypes + "slide+xml");
        add(notesPath(number), officeTypes + "notesSlide+xml");
    }
    add("docProps/core.xml", "application/vnd.openxmlformats-package.core-properties+xml");
    add("docProps/app.xml",
        "application/vnd.openxmlformats-officedocument.extended-properties+xml");
    return xml + "</Types>";
}

// PowerPoint takes the slides' order from here; its master comes first.
constexpr std::size_t relationsBeforeSlides = 6;

std::string presentation(std::size_t slides) {
    std::string xml = std::string(xmlHead) + "<p:presentation" + namespaces +
                      " saveSubsetFonts=\"1\"><p:sldMasterIdLst><p:sldMasterId id=\"2147483648\" "
                      "r:id=\"rId1\"/></p:sldMasterIdLst><p:notesMasterIdLst><p:notesMasterId "
                      "r:id=\"rId2\"/></p:notesMasterIdLst><p:sldIdLst>";
    for (std::size_t i = 0; i < slides; ++i)
        xml += "<p:sldId" + attribute("id", std::to_string(256 + i)) +
               attribute("r:id", "rId" + std::to_string(relationsBeforeSlides + 1 + i)) + "/>";
    return xml + "</p:sldIdLst><p:sldSz" + attribute("cx", emu(drawing::slideSize.width)) +
           attribute("cy", emu(drawing::slideSize.height)) +
           "/><p:notesSz cx=\"6858000\" cy=\"9144000\"/><p:defaultTextStyle><a:defPPr><a:defRPr "
           "lang=\"en-US\"/></a:defPPr></p:defaultTextStyle></p:presentation>";
}

std::string presentationRelations(std::size_t slides) {
    std::vector<Relation> all{{"slideMaster", "slideMasters/slideMaster1.xml"},
                              {"notesMaster", "notesMasters/notesMaster1.xml"},
                              {"presProps", "presProps.xml"},
                              {"viewProps", "viewProps.xml"},
                              {"theme", "theme/theme1.xml"},
                              {"tableStyles", "tableStyles.xml"}};
    for (std::size_t number = 1; number <= slides; ++number)
        all.push_back({"slide", slidePath(number).substr(4)});
    return relations(all);
}

// What PowerPoint offers for text and shapes that are added: the colours and fonts of the picture.
std::string themePart(const theme::Theme& theme) {
    const auto color = [&](const std::string& name, Ink ink) {
        return "<a:" + name + "><a:srgbClr" +
               attribute("val", theme.color(ink).name().mid(1).toUpper().toStdString()) +
               "/></a:" + name + ">";
    };
    // In a dark theme the masters' maps take the dark ones for grounds.
    const bool isDark = theme.isDark();
    std::string xml = std::string(xmlHead) +
                      "<a:theme xmlns:a=\"http://schemas.openxmlformats.org/drawingml/2006/main\" "
                      "name=\"Lockstep\"><a:themeElements><a:clrScheme name=\"Lockstep\">" +
                      color("dk1", isDark ? Ink::ground : Ink::text) +
                      color("lt1", isDark ? Ink::text : Ink::ground) +
                      color("dk2", isDark ? Ink::ground.soft() : Ink::muted) +
                      color("lt2", isDark ? Ink::muted : Ink::ground.soft());
    for (unsigned i = 0; i < 6; ++i)
        xml += color("accent" + std::to_string(i + 1), Ink::series(i));
    xml += color("hlink", Ink::accent) + color("folHlink", Ink::muted) + "</a:clrScheme>";
    // The layout is measured in Inter, which few computers have. Arial is everywhere, and it is
    // narrower, which leaves slack for a substitute font too.
    const std::string font =
        "<a:latin typeface=\"Arial\" panose=\"020B0604020202020204\" pitchFamily=\"34\" "
        "charset=\"0\"/><a:ea typeface=\"\"/><a:cs typeface=\"\"/>";
    xml += "<a:fontScheme name=\"Lockstep\"><a:majorFont>" + font + "</a:majorFont><a:minorFont>" +
           font + "</a:minorFont></a:fontScheme>";
    // Three of each are the least that there have to be.
    const std::string fill = "<a:solidFill><a:schemeClr val=\"phClr\"/></a:solidFill>";
    const std::string line = "<a:ln w=\"19050\">" + fill + "</a:ln>";
    const std::string effect = "<a:effectStyle><a:effectLst/></a:effectStyle>";
    const auto three = [](const std::string& one) { return one + one + one; };
    return xml + "<a:fmtScheme name=\"Lockstep\"><a:fillStyleLst>" + three(fill) +
           "</a:fillStyleLst><a:lnStyleLst>" + three(line) + "</a:lnStyleLst><a:effectStyleLst>" +
           three(effect) + "</a:effectStyleLst><a:bgFillStyleLst>" + three(fill) +
           "</a:bgFillStyleLst></a:fmtScheme></a:themeElements></a:theme>";
}

std::string colorMap(bool isDark) {
    const std::string grounds = isDark ? "bg1=\"dk1\" tx1=\"lt1\" bg2=\"dk2\" tx2=\"lt2\""
                                       : "bg1=\"lt1\" tx1=\"dk1\" bg2=\"lt2\" tx2=\"dk2\"";
    return "<p:clrMap " + grounds +
           " accent1=\"accent1\" accent2=\"accent2\" accent3=\"accent3\" accent4=\"accent4\" "
           "accent5=\"accent5\" accent6=\"accent6\" hlink=\"hlink\" folHlink=\"folHlink\"/>";
}

// `size` in hundredths of a point.
std::string levelStyle(int size, bool isBold) {
    return "<a:lvl1pPr marL=\"0\" algn=\"l\" defTabSz=\"914400\" rtl=\"0\" eaLnBrk=\"1\" "
           "latinLnBrk=\"0\" hangingPunct=\"1\"><a:buNone/><a:defRPr" +
           attribute("sz", std::to_string(size)) + attribute("b", isBold ? "1" : "0") +
           " kern=\"1200\"><a:solidFill><a:schemeClr val=\"tx1\"/></a:solidFill><a:latin "
           "typeface=\"+mn-lt\"/><a:ea typeface=\"+mn-ea\"/><a:cs typeface=\"+mn-cs\"/></a:defRPr>"
           "</a:lvl1pPr>";
}

std::string titlePlace() {
    const drawing::Rect room{40, 14, drawing::slideSize.width - 80, 86};
    return "<p:sp><p:nvSpPr><p:cNvPr id=\"2\" name=\"Title\"/><p:cNvSpPr><a:spLocks noGrp=\"1\"/>"
           "</p:cNvSpPr><p:nvPr><p:ph type=\"title\"/></p:nvPr></p:nvSpPr><p:spPr>" +
           geometryOf(drawing::Box{room, 0}, {}) +
           "</p:spPr><p:txBody><a:bodyPr lIns=\"0\" tIns=\"0\" rIns=\"0\" bIns=\"0\" "
           "anchor=\"ctr\"><a:normAutofit/></a:bodyPr><a:lstStyle/><a:p><a:r><a:rPr "
           "lang=\"en-US\"/>"
           "<a:t>Title</a:t></a:r></a:p></p:txBody></p:sp>";
}

std::string slideMaster(const theme::Theme& theme) {
    return std::string(xmlHead) + "<p:sldMaster" + namespaces +
           "><p:cSld><p:bg><p:bgPr><a:solidFill><a:schemeClr val=\"bg1\"/></a:solidFill>"
           "<a:effectLst/></p:bgPr></p:bg><p:spTree>" +
           treeHead + titlePlace() + "</p:spTree></p:cSld>" + colorMap(theme.isDark()) +
           "<p:sldLayoutIdLst><p:sldLayoutId id=\"2147483649\" r:id=\"rId1\"/></p:sldLayoutIdLst>"
           "<p:txStyles><p:titleStyle>" +
           levelStyle(2600, true) + "</p:titleStyle><p:bodyStyle>" + levelStyle(2000, false) +
           "</p:bodyStyle><p:otherStyle>" + levelStyle(1800, false) +
           "</p:otherStyle></p:txStyles></p:sldMaster>";
}

std::string slideLayout() {
    return std::string(xmlHead) + "<p:sldLayout" + namespaces +
           " type=\"titleOnly\" preserve=\"1\"><p:cSld name=\"Title and picture\"><p:spTree>" +
           treeHead + titlePlace() +
           "</p:spTree></p:cSld><p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr></p:sldLayout>";
}

std::string notesMaster() {
    const std::string locks = "<a:spLocks noGrp=\"1\" noRot=\"1\" noChangeAspect=\"1\"/>";
    return std::string(xmlHead) + "<p:notesMaster" + namespaces +
           "><p:cSld><p:bg><p:bgPr><a:solidFill><a:srgbClr val=\"FFFFFF\"/></a:solidFill>"
           "<a:effectLst/></p:bgPr></p:bg><p:spTree>" +
           treeHead + "<p:sp><p:nvSpPr><p:cNvPr id=\"2\" name=\"Slide\"/><p:cNvSpPr>" + locks +
           "</p:cNvSpPr><p:nvPr><p:ph type=\"sldImg\" idx=\"2\"/></p:nvPr></p:nvSpPr><p:spPr>"
           "<a:xfrm><a:off x=\"685800\" y=\"1143000\"/><a:ext cx=\"5486400\" cy=\"3086100\"/>"
           "</a:xfrm><a:prstGeom prst=\"rect\"><a:avLst/></a:prstGeom><a:noFill/><a:ln w=\"12700\">"
           "<a:solidFill><a:srgbClr val=\"808080\"/></a:solidFill></a:ln></p:spPr></p:sp>"
           "<p:sp><p:nvSpPr><p:cNvPr id=\"3\" name=\"Notes\"/><p:cNvSpPr><a:spLocks noGrp=\"1\"/>"
           "</p:cNvSpPr><p:nvPr><p:ph type=\"body\" sz=\"quarter\" idx=\"3\"/></p:nvPr></p:nvSpPr>"
           "<p:spPr><a:xfrm><a:off x=\"685800\" y=\"4400550\"/><a:ext cx=\"5486400\" "
           "cy=\"3600450\"/></a:xfrm><a:prstGeom prst=\"rect\"><a:avLst/></a:prstGeom></p:spPr>"
           "<p:txBody><a:bodyPr/><a:lstStyle/><a:p><a:r><a:rPr lang=\"en-US\"/><a:t>Notes</a:t>"
           "</a:r></a:p></p:txBody></p:sp></p:spTree></p:cSld>" +
           colorMap(false) + "<p:notesStyle>" + levelStyle(1200, false) +
           "</p:notesStyle></p:notesMaster>";
}

std::string coreProperties(const std::string& title) {
    return std::string(xmlHead) +
           "<cp:coreProperties xmlns:cp=\"http://schemas.openxmlformats.org/package/2006/metadata/"
           "core-properties\" xmlns:dc=\"http://purl.org/dc/elements/1.1/\"><dc:title>" +
           escaped(title) + "</dc:title><dc:creator>Lockstep</dc:creator></cp:coreProperties>";
}

std::string emptyPart(const std::string& element, const std::string& attributes = {}) {
    return std::string(xmlHead) + "<" + element + namespaces + attributes + "/>";
}

}  // namespace

std::string slidePath(std::size_t number) {
    return "ppt/slides/slide" + std::to_string(number) + ".xml";
}

std::string notesPath(std::size_t number) {
    return "ppt/notesSlides/notesSlide" + std::to_string(number) + ".xml";
}

ZipEntry slideRelations(std::size_t number, const std::vector<std::string>& imagePaths) {
    std::vector<Relation> all{{"slideLayout", "../slideLayouts/slideLayout1.xml"},
                              {"notesSlide", ".." + notesPath(number).substr(3)}};
    for (const std::string& path : imagePaths)
        all.push_back({"image", ".." + path.substr(3)});
    return {"ppt/slides/_rels/slide" + std::to_string(number) + ".xml.rels", relations(all)};
}

std::string imageRelationId(std::size_t index) { return "rId" + std::to_string(index + 3); }

ZipEntry notesRelations(std::size_t number) {
    return {"ppt/notesSlides/_rels/notesSlide" + std::to_string(number) + ".xml.rels",
            relations({{"notesMaster", "../notesMasters/notesMaster1.xml"},
                       {"slide", ".." + slidePath(number).substr(3)}})};
}

std::vector<ZipEntry> packageParts(const theme::Theme& theme, const std::string& title,
                                   std::size_t slides) {
    const std::string coreRelation =
        "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties";
    // Notes are printed, on white.
    const theme::Theme paper = theme::makeTheme(theme::Kind::print);
    return {
        {"[Content_Types].xml", contentTypes(slides)},
        {"_rels/.rels", relations({{"officeDocument", "ppt/presentation.xml"},
                                   {coreRelation, "docProps/core.xml"},
                                   {"extended-properties", "docProps/app.xml"}})},
        {"docProps/core.xml", coreProperties(title)},
        {"docProps/app.xml", std::string(xmlHead) +
                                 "<Properties xmlns=\"http://schemas.openxmlformats.org/"
                                 "officeDocument/2006/extended-properties\"><Application>Lockstep"
                                 "</Application></Properties>"},
        {"ppt/presentation.xml", presentation(slides)},
        {"ppt/_rels/presentation.xml.rels", presentationRelations(slides)},
        {"ppt/presProps.xml", emptyPart("p:presentationPr")},
        {"ppt/viewProps.xml", emptyPart("p:viewPr")},
        {"ppt/tableStyles.xml",
         std::string(xmlHead) +
             "<a:tblStyleLst xmlns:a=\"http://schemas.openxmlformats.org/drawingml/2006/main\" "
             "def=\"{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}\"/>"},
        {"ppt/theme/theme1.xml", themePart(theme)},
        {"ppt/theme/theme2.xml", themePart(paper)},
        {"ppt/slideMasters/slideMaster1.xml", slideMaster(theme)},
        {"ppt/slideMasters/_rels/slideMaster1.xml.rels",
         relations({{"slideLayout", "../slideLayouts/slideLayout1.xml"},
                    {"theme", "../theme/theme1.xml"}})},
        {"ppt/slideLayouts/slideLayout1.xml", slideLayout()},
        {"ppt/slideLayouts/_rels/slideLayout1.xml.rels",
         relations({{"slideMaster", "../slideMasters/slideMaster1.xml"}})},
        {"ppt/notesMasters/notesMaster1.xml", notesMaster()},
        {"ppt/notesMasters/_rels/notesMaster1.xml.rels",
         relations({{"theme", "../theme/theme2.xml"}})},
    };
}

}  // namespace lockstep::exporting
