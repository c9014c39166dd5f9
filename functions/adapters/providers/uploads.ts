import { readSetting, readStoreProxyOrigin } from "../../platform/setting.ts";
import { provide } from "../../platform/inject.ts";
import { inspectFile } from "../inspection/inspect-file.ts";
import { extractWordText } from "../inspection/word-text.ts";
import { s3DossierFiles } from "../s3/s3-dossier-files.ts";
import { systemRandom } from "../system.ts";

export const files = provide("files", () =>
  s3DossierFiles(readSetting("DOSSIER_BUCKET"), systemRandom, readStoreProxyOrigin()),
);

/** Provides the function that validates an uploaded file's content. */
export const inspector = provide("inspector", () => inspectFile);

export const readWordText = provide("readWordText", () => extractWordText);
