// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { escalateSignature } from "#functions/decisions/sign/escalate-signature.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";
import { runWorkSource } from "#test/support/work-sources.ts";
import { decisionFixture } from "../decision-fixture.ts";

describe("requesting a signature", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeAll(async () => {
    deps = await decisionFixture();
  });
  afterAll(() => deps.close());

  const request = (decisionId: string, taskToken = "token") => requestSignature(deps, { decisionId, taskToken });
  const mailsAbout = (id: string) => deps.mails.filter((mail) => mail.id.includes(id));

  it("stores the newest task token and emails only one link when repeated", async () => {
    const { id, due } = await deps.draft([await deps.nominate()]);
    expect(await request(id, "first")).toEqual({ parked: true });
    expect(await request(id, "second")).toEqual({ parked: true });
    expect(await deps.getDecision(id)).toMatchObject({
      state: "waiting",
      taskToken: "second",
      due,
    });
    expect(mailsAbout(id)).toHaveLength(1);
    expect(mailsAbout(id)[0]).toMatchObject({ kind: "sign-asked", to: { personId: "chu-tich" } });
    expect(mailsAbout(id)[0]?.subject).toContain("24/11/2022");
    const link = await resolveLink(deps, deps.signToken(), "sign");
    expect(link).toMatchObject({ outcome: "live", link: { subjectId: id, role: "chairman" } });
    for (const { text, html, subject } of deps.mails) {
      expect(`${text} ${html} ${subject}`).not.toMatch(/first|second/);
    }
  });

  it("asks for an approval, not a signature, where the office signs", async () => {
    const { id } = await deps.draft([await deps.nominate()]);
    await requestSignature({ ...deps, mode: "external" }, { decisionId: id, taskToken: "token" });
    const { subject, text } = mailsAbout(id)[0]!;
    expect(subject).toMatch(/^Cần đồng ý ban hành, /u);
    expect(text).not.toMatch(/Hạn ký|rồi ký|và ký|chưa ký/u);
  });

  it("resumes immediately, without an email, if the decision is already signed", async () => {
    const { id } = await deps.createApproved();
    expect(await request(id, "late")).toEqual({ parked: false });
    expect(deps.resumed).toContainEqual({ token: "late", result: { outcome: "approved" } });
    expect(mailsAbout(id)).toEqual([]);
  });

  it("sends exactly one request when any single call fails, before or after taking effect", async () => {
    const faults = await withEveryFault(
      deps,
      async () => deps.draft([await deps.nominate()]),
      (faulty, { id }) => requestSignature(faulty, { decisionId: id, taskToken: "token" }),
      async ({ id }) => {
        expect((await deps.getDecision(id)).taskToken).toBe("token");
        expect(mailsAbout(id)).toHaveLength(1);
        const link = await resolveLink(deps, deps.signToken(), "sign");
        expect(link).toMatchObject({ outcome: "live", link: { subjectId: id } });
      },
    );
    expect(faults).toBeGreaterThan(8);
  });

  it("keeps a missed deadline, reminds three times and no more", async () => {
    deps.setNow("2022-11-10T03:00:00.000Z");
    const { id, due } = await deps.draft([await deps.nominate()]);
    await request(id);
    expect(await escalateSignature(deps, { decisionId: id })).toMatchObject({
      outcome: "waiting",
      seconds: 1_260_000,
    });
    for (let day = 1; day <= 40; day += 1) {
      deps.setNow(addSeconds("2022-11-10T03:00:00.000Z", day * 86_400));
      await runWorkSource(deps, "Remind of signatures");
    }
    expect(await escalateSignature(deps, { decisionId: id })).toMatchObject({ outcome: "waiting" });
    await request(id, "next");
    expect(await deps.getDecision(id)).toMatchObject({ state: "waiting", due });
    const toChairman = mailsAbout(id).filter(({ kind }) => kind === "sign-asked");
    expect(toChairman.map(({ subject }) => subject.slice(0, 24))).toEqual([
      "Cần ký, hạn 24/11/2022: ",
      "Nhắc: cần ký, hạn 24/11/",
      ...Array<string>(2).fill("Nhắc: cần ký, quá hạn 24"),
    ]);
  });

  it("restores the deadline that an earlier release renewed", async () => {
    deps.setNow("2022-11-10T03:00:00.000Z");
    const { id, due } = await deps.draft([await deps.nominate()]);
    await deps.decisions.save({ ...(await deps.getDecision(id)), due: "2023-01-17T16:59:59.999Z" });
    deps.setNow("2023-01-18T03:00:00.000Z");
    await escalateSignature(deps, { decisionId: id });
    expect((await deps.getDecision(id)).due).toBe(due);
  });

  it("never signs automatically, but detects a last-second signature", async () => {
    const { id } = await deps.createApproved();
    expect(await escalateSignature(deps, { decisionId: id })).toMatchObject({
      outcome: "approved",
    });
    expect(mailsAbout(id)).toEqual([]);
  });
});
