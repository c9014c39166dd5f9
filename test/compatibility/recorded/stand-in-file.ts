import { createHash } from "node:crypto";
import { Document, Packer, Paragraph } from "docx";
import { PDFDocument } from "pdf-lib";
import { PNG } from "pngjs";
import type { RequestStep } from "./steps.ts";

/** Makes a small file of the recorded type. Files with different names differ. */
export async function makeStandInFile({ name, type, text }: NonNullable<RequestStep["file"]>) {
  return new File([text ?? Buffer.from(await draw(name, type))], name, { type });
}

async function draw(name: string, type: string): Promise<Uint8Array> {
  const hash = createHash("sha256").update(name).digest();
  if (type === "application/pdf") {
    const document = await PDFDocument.create();
    document.addPage().drawText(hash.toString("hex"));
    return document.save();
  }
  if (type === "image/png") {
    const image = new PNG({ width: 64, height: 64 });
    image.data.fill(hash);
    return PNG.sync.write(image);
  }
  if (type.endsWith("wordprocessingml.document"))
    return Packer.toBuffer(new Document({ sections: [{ children: [new Paragraph(name)] }] }));
  throw new Error(`There is no stand-in for a file of type ${type}`);
}
