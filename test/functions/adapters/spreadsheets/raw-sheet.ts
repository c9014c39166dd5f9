import { strToU8, zipSync } from "fflate";

/** Builds a workbook around the XML of a sheet's rows. */
export const rawSheet = (xml: string) =>
  zipSync({
    "xl/workbook.xml": strToU8('<x:workbook><x:sheets><x:sheet r:id="a"/></x:sheets></x:workbook>'),
    "xl/_rels/workbook.xml.rels": strToU8('<R><Relationship Id="a" Target="/xl/s.xml"/></R>'),
    "xl/s.xml": strToU8(`<x:sheetData>${xml}</x:sheetData>`),
  });
