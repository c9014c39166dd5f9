import { describe, expect, it } from "vitest";
import { destinationsOf } from "../../../functions/platform/site/navigation.rules.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import { aViewer } from "../../support/a-request.ts";

describe("where seats lead", () => {
  const desk = ["/desk", "/campaigns", "/sessions", "/decisions", "/reports/results", "/registry"];
  it.each<[RoleName[], string[]]>([
    [[], []],
    [["officer"], ["/nominations"]],
    [["reviewer"], ["/nominations", "/campaigns", "/registry/organisations"]],
    [["cluster-voter"], ["/sessions"]],
    [["council-member"], ["/sessions"]],
    [["council-chair"], ["/sessions", "/reports/results"]],
    [["chairman"], ["/sign", "/sessions", "/reports/results"]],
    [
      ["officer", "cluster-voter"],
      ["/nominations", "/sessions"],
    ],
    [["desk"], desk],
    [["administrator"], ["/registry", ...desk.slice(0, -1)]],
    [
      ["reviewer", "desk", "cluster-voter"],
      ["/nominations", ...desk],
    ],
  ])("%j: %j", (roles, hrefs) => {
    expect(destinationsOf(aViewer(...roles)).map(({ href }) => href)).toEqual(hrefs);
  });

  it("is nowhere for a stranger", () => {
    expect(destinationsOf(undefined)).toEqual([]);
  });
});
