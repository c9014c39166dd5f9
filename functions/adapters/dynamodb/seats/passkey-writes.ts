import type { Passkey } from "#schemas/auth/passkey.ts";
import type { Instant } from "#schemas/primitives.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";

export function buildPasskeyRemovalWrites(passkeys: readonly Passkey[], removedAt: Instant): TableWrite[] {
  return passkeys.map(({ personId, id }) => ({ at: keys.passkey(personId, id), set: { removedAt }, when: "present" }));
}
