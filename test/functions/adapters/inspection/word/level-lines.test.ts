import { expect, it } from "vitest";
import { paragraph, run, showLines, tag } from "./word-view.ts";

const emu = (points: number) => points * 12_700;
const shape = (geometry: string, height: number, outline = "", degrees = 0) =>
  `<wps:wsp><wps:spPr><a:xfrm rot="${degrees * 60_000}"><a:ext cx="${emu(150)}" cy="${emu(height)}"/></a:xfrm><a:prstGeom prst="${geometry}"/>${outline}</wps:spPr></wps:wsp>`;
const drawing = (content: string, offset = 16) =>
  tag("drawing", tag("anchor", tag("positionV", tag("posOffset", String(emu(offset)))), content));
const vmlGroup = (height: string) =>
  tag("pict", `<v:group style="width:90pt;height:${height}" coordsize="100,100"><v:line to="100,100"/></v:group>`);
const show = (text: string, drawn: string) => showLines(paragraph(run(text), tag("r", drawn)));

it.each([
  ["a line", drawing(shape("line", 0))],
  ["a nearly level connector", drawing(shape("straightConnector1", 4, '<a:ln><a:tailEnd type="none"/></a:ln>'))],
  ["a line that is turned over", drawing(shape("line", 0, "", 180))],
  ["a flat rectangle", drawing(shape("rect", 1))],
  ["a group of lines", drawing(tag("wgp", shape("line", 0), shape("line", 1)))],
  ["a VML line", tag("pict", '<v:line from="1in,2.4pt" to="5cm,2.45pt"/>')],
  ["a VML connector", tag("pict", '<v:shape type="#_x0000_t32" style="margin-top:1pt;width:99pt;height:.05pt"/>')],
  ["a line of no length", tag("pict", '<v:line from="9pt,0" to="9pt,0"/>')],
  ["a flat VML group", vmlGroup(".5pt")],
  ["a horizontal rule", tag("pict", '<v:rect style="width:0;height:1.5pt" o:hr="t"/>')],
])("has no words for %s", (_, drawn) => {
  expect(show("Tốt / Khá", drawn)).toEqual(["Tốt / Khá"]);
});

it.each([
  ["a ring", drawing(shape("ellipse", 7))],
  ["a slanted line", drawing(shape("line", 20))],
  ["a line that is turned upright", drawing(shape("line", 0, "", 90))],
  ["an arrow", drawing(shape("line", 0, '<a:ln><a:tailEnd type="triangle"/></a:ln>'))],
  ["a bar", drawing(shape("line", 0, `<a:ln w="${emu(12)}"/>`))],
  ["a group with a ring", drawing(tag("wgp", shape("line", 0), shape("ellipse", 14)))],
  ["a line through the text", drawing(shape("line", 0), 8)],
  ["a VML line through the text", tag("pict", '<v:line from="0,8pt" to="30pt,8pt"/>')],
  ["a VML arrow", tag("pict", '<v:line to="90pt,0"><v:stroke endarrow="block"/></v:line>')],
  ["a dash in a box", tag("pict", '<v:line to="8pt,0"/>')],
  ["a high VML group", vmlGroup("40pt")],
])("marks %s", (_, drawn) => {
  expect(show("Tốt / Khá", drawn)).toEqual(["Tốt / Khá[Drawing or line: see the original]"]);
});

it.each([
  "HTX SUỐI MÂY",
  "Độc lập - Tự do - Hạnh phúc",
  "Số: 12/BC",
  "Số: 12-BC/HTX",
  "T/M HỘI ĐỒNG",
  "Gia Lai, ngày 1 tháng 3 năm 2022",
])("does not take a line to strike out %s", (text) => {
  expect(show(text, drawing(shape("line", 0), 8))).toEqual([text]);
});

it.each(["ĐỒNG Ý / KHÔNG ĐỒNG Ý", "Đề nghị tặng: Bằng khen / Cờ thi đua"])(
  "marks a line through the choice %s",
  (text) => {
    expect(show(text, drawing(shape("line", 0), 8))).toEqual([`${text}[Drawing or line: see the original]`]);
  },
);
