// Workbooks, packed and unpacked by Python.
import { execFileSync } from "node:child_process";

const python = (code, input) => execFileSync("python3", ["-c", `import io, json, sys, zipfile\n${code}`], { input, maxBuffer: 1 << 28 });
const relation = (type, target) =>
  `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="r" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${target}"/></Relationships>`;
const main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';

export function workbookOf(rows) {
  const cell = (value) => (typeof value === "number" ? `<c><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`);
  const parts = {
    "_rels/.rels": relation("officeDocument", "xl/workbook.xml"),
    "xl/_rels/workbook.xml.rels": relation("worksheet", "sheet.xml"),
    "xl/workbook.xml": `<workbook ${main} xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets><sheet name="Paie" sheetId="1" r:id="r"/></sheets></workbook>`,
    "xl/sheet.xml": `<worksheet ${main}><sheetData>${rows.map((row) => `<row>${row.map(cell).join("")}</row>`).join("")}</sheetData></worksheet>`,
  };
  return python(
    "with zipfile.ZipFile(sys.stdout.buffer, 'w') as z:\n for part in json.load(sys.stdin.buffer).items(): z.writestr(*part)",
    JSON.stringify(parts),
  );
}

export const rowsIn = (workbook) =>
  Number(python("print(zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read())).read('xl/worksheets/sheet1.xml').count(b'<row '))", workbook));
