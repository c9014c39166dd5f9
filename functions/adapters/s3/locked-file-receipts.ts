import type { FileReceiptStore } from "#functions/ports/decisions.ts";
import { FileReceipt } from "#schemas/audit/signing-keys.ts";
import { CopyReplacement } from "#schemas/documents/copy-replacement.ts";
import type { RecordSigning } from "../kms/kms-record-signing.ts";
import type { LockedTexts } from "./s3-locked-texts.ts";

const keyPattern = /\/([\w-]+)\.json$/u;

/** The kind is signed with the text, so that neither can pass for the other. */
type Kind = "receipt" | "replacement";

/**
 * Each entry is stored under its signature. Many functions may write below `issued/`, and could otherwise take an
 * entry's key first.
 */
export function lockedFileReceipts(texts: LockedTexts, { sign, check }: RecordSigning): FileReceiptStore {
  const folderOf = (kind: Kind, id: string) => `issued/${kind}s/${id}/`;
  const markerKey = "issued/receipts/complete.json";

  const addSigned = async (kind: Kind, id: string, entry: object) => {
    const text = JSON.stringify(entry);
    const signature = Buffer.from(await sign({ [kind]: text }), "base64").toString("base64url");
    await texts.putIfAbsent(`${folderOf(kind, id)}${signature}.json`, text);
  };

  const listSigned = async (kind: Kind, id: string): Promise<unknown[]> => {
    const entries: unknown[] = [];
    for (const key of await texts.listKeys(folderOf(kind, id))) {
      const [text = "", verify] = await Promise.all([texts.find(key), check()]);
      if (verify({ [kind]: text }, keyPattern.exec(key)?.[1] ?? "")) entries.push(JSON.parse(text));
    }
    return entries;
  };

  return {
    add: (receipt) => addSigned("receipt", receipt.sha256, receipt),
    find: async (sha256) =>
      FileReceipt.array()
        .parse(await listSigned("receipt", sha256))
        .find((receipt) => receipt.sha256 === sha256),
    addReplacement: (entry) => addSigned("replacement", entry.decisionId, entry),
    listReplacements: async (decisionId) =>
      CopyReplacement.array()
        .parse(await listSigned("replacement", decisionId))
        .filter((entry) => entry.decisionId === decisionId),
    isComplete: async () => (await texts.listKeys(markerKey)).length > 0,
    markComplete: () => texts.putIfAbsent(markerKey, "{}"),
  };
}
