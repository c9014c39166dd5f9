import { describe, expect, it } from "vitest";
import { parseAuditSubject } from "#functions/audit/verify/parse-subject.rules.ts";
import { commands } from "#infra/cli/commands.ts";

describe("parsing the subject to verify", () => {
  it.each(["01/2022", "1/2022", "01/QĐ-LMHTXVN/2022", "Số: 01/QĐ-LMHTXVN, ngày 08/5/2022"])(
    "accepts a decision number in common notations: %s",
    (input) => {
      expect(parseAuditSubject(input)).toMatchObject({ kind: "number", number: 1, year: 2022 });
    },
  );

  it.each([
    ["d-0123456789abcdef", "decision"],
    ["n-0123456789abcdef", "nomination"],
    [" s-0123456789abcdef ", "session"],
  ])("accepts an id: %s", (input, kind) => {
    expect(parseAuditSubject(input)).toMatchObject({ kind, id: input.trim() });
  });

  it.each(["seal", "seats", "decisions"])("accepts %s, which the command's help names", (kind) => {
    expect(parseAuditSubject(kind)).toMatchObject({ kind });
    expect(commands.find(({ name }) => name === "verify")?.details).toContain(`"${kind}"`);
  });

  it.each(["", "01", "2022", "0/2022", "01/22", "f-0123456789abcdef", "01/NĐ-CP/2022", "n-1"])(
    "rejects %j",
    (input) => {
      expect(parseAuditSubject(input)).toBeUndefined();
    },
  );
});
