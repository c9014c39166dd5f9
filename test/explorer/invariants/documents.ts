import { createHash } from "node:crypto";
import { VerifyRecordOutput } from "#schemas/audit/verification.ts";
import { findPerson } from "../world/directory.ts";
import { national } from "../world/registry.ts";
import type { World } from "../world/world.ts";

/** A session's verification includes that of its nominees. */
export async function verifyRecords(world: World, ids: readonly string[]) {
  const included = ids
    .flatMap((id) => world.records.find("session", id)?.candidates ?? [])
    .map(({ nominationId }) => nominationId);
  for (const id of ids) if (!included.includes(id)) await verifyRecord(world, id);
}

/** Runs `npm run verify`'s check of a nomination, session or decision, or of `seats` or `decisions`. */
async function verifyRecord(world: World, asked: string) {
  const proof = VerifyRecordOutput.parse(await world.host.invoke("VerifyRecord", { asked }));
  if (proof.outcome === "fits") return;
  const checks = proof.outcome === "differs" ? proof.checks : [];
  const differences = checks.flatMap((check) => check.differences).join("; ") || proof.outcome;
  world.fail("records verify", asked.split("-")[0]!, `${asked}: ${differences}`);
}

/** Returns a function that downloads issued documents, and compares each with its first download. */
export function watchDocuments(world: World) {
  const { records } = world;
  const first = new Map<string, string>();
  const compare = (kind: string, name: string, content: string | Uint8Array | undefined) => {
    const hash = content === undefined ? "nothing" : createHash("sha256").update(content).digest("hex");
    if ((first.get(name) ?? hash) !== hash)
      world.fail("issued documents stay", kind, `${name} was ${first.get(name)}, and is now ${hash}`);
    if (content !== undefined) first.set(name, hash);
  };

  return async (which: "all" | "new") => {
    const isDue = (name: string) => which === "all" || !first.has(name);
    const visitor = world.browsers.anonymous();
    for (const { id, state, number, date } of records.all("decision")) {
      const path = `/verify/${number}/${date?.slice(0, 4)}/decision.pdf`;
      const { confirmed = [], awaitsSigning } = records.all("replacement").find((one) => one.decisionId === id) ?? {};
      // Two people may replace the signed copy, and an hourly job then makes it public.
      const name = `${path} after ${confirmed.length} replacements`;
      if (state === "published" && !awaitsSigning && isDue(name))
        compare("decision", name, await visitor.download(path));
    }
    for (const { id, state, drawn, issue, entries, number, date } of records.all("submission")) {
      const files = [drawn, ...(issue?.signed ?? [])].map(({ sha256 }) => sha256);
      const facts = [files, entries.map(({ name }) => name), number, date];
      if (state === "issued" || first.has(id)) compare("submission", id, JSON.stringify(facts));
    }
    const person = findPerson(world, `desk@${national}`);
    for (const { id, state, meetingCorrections = [] } of records.all("session")) {
      const path = `/sessions/${id}/minutes.pdf`;
      // The organiser may correct the facts of the meeting, and the minutes then say so.
      const name = `${path} after ${meetingCorrections.length} corrections`;
      const desk = state === "announced" && isDue(name) && person && (await world.browsers.signIn(person));
      if (desk) compare("minutes", name, await desk.download(path));
    }
  };
}
