import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { parseBasicEdit } from "#functions/nominations/documents/files.rules.ts";
import { describeBatch } from "#functions/nominations/documents/pages/batches.rules.ts";
import { refuseIfUnfit } from "#functions/nominations/documents/pages/limits.rules.ts";
import { insertIntoSlot } from "#functions/nominations/documents/pages/pages.rules.ts";
import { applyChanges, findUnfinishedPaper, pagesOf } from "#functions/nominations/documents/pages/unfinished.rules.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { parseUploadKey } from "#schemas/files/upload-key.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";

/** A file on its way. `ending` follows the form's id in its key. A name that ends in `!` fails the inspection. */
export type Upload = { readonly name: string; readonly ending: string };
export type Sent = Upload & { readonly id: string; readonly sentAt: string };

/** The ending that the script, or a gap's form, gives a file. */
export const pageEnding = (batch: number, index: number, size: number) => `/${index}/of/${size}/${anId("f", batch)}`;

/** One paper's records, changed by the rules that the handlers call. */
export class StoredPaper {
  files: readonly DossierFile[] = [];
  readonly #owner: string;
  #ticks = 0;

  constructor(owner = anId("n", 1)) {
    this.#owner = owner;
  }

  #now() {
    this.#ticks += 1;
    return addSeconds("2022-10-03T02:00:00.000Z", 2 * this.#ticks);
  }

  /** Puts a file into the bucket. */
  send(upload: Upload): Sent {
    const sentAt = this.#now();
    return { ...upload, sentAt, id: anId("f", 1000 + this.#ticks) };
  }

  check({ id, name, ending, sentAt }: Sent) {
    const target = parseUploadKey(`incoming/${this.#owner}/minutes/${id}${ending}`)!;
    const facts = { id, name, receivedAt: this.#now(), batch: describeBatch(target, sentAt) };
    const photo = anAcceptedFile(this.#owner, "minutes", {
      ...facts,
      mediaType: "image/jpeg",
      sha256: sha256Hex(name),
    });
    const file: DossierFile = name.endsWith("!")
      ? { ...photo, state: "refused", reason: "damaged", details: [] }
      : photo;
    this.files = applyChanges(this.files, insertIntoSlot(this.files, refuseIfUnfit(this.files, file)));
  }

  upload(...uploads: Upload[]) {
    for (const upload of uploads) this.check(this.send(upload));
  }

  post(form: Record<string, string>) {
    this.files = applyChanges(this.files, parseBasicEdit(new URLSearchParams(form), this.files)?.changed ?? []);
  }

  idOf(name: string): string {
    return this.files.find((file) => file.name === name)?.id ?? anId("f", 0);
  }

  get unfinished() {
    return findUnfinishedPaper(this.files, "minutes");
  }

  get pages(): string[] {
    return pagesOf(this.files, "minutes").map(({ name }) => name);
  }

  /** The refusals that the row shows, as `{name} {reason}`. */
  get refusals(): string[] {
    return this.files.flatMap((file) =>
      file.state === "refused" && !file.removed ? `${file.name} ${file.reason}` : [],
    );
  }
}
