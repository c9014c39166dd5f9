import { describe, expect, it } from "vitest";
import { findCurrentItem, navigationItemsFor } from "#functions/platform/site/navigation.rules.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aViewer } from "#test/support/a-request.ts";

describe("the main navigation", () => {
  const desk = ["/desk/season", "/desk", "/awards", "/reports/results", "/registry"];
  const reviewer = ["/province/seasons", "/nominations", "/awards", "/registry/organisations"];
  it.each<[RoleName[], string[]]>([
    [[], []],
    [["officer"], ["/nominations"]],
    [["reviewer"], reviewer],
    [["cluster-voter"], ["/sessions"]],
    [["council-member"], ["/sessions"]],
    [["council-chair"], ["/sessions", "/desk/season", "/awards", "/reports/results"]],
    [["chairman"], ["/sign", "/desk/season", "/awards", "/reports/results"]],
    [
      ["officer", "cluster-voter"],
      ["/nominations", "/sessions"],
    ],
    [["desk"], desk],
    [["administrator"], desk],
    [
      ["reviewer", "desk", "cluster-voter"],
      [...desk, "/province/seasons", "/nominations", "/registry/organisations", "/sessions"],
    ],
  ])("for roles %j is the home page and %j", (roles, hrefs) => {
    expect(navigationItemsFor(aViewer(...roles)).map(({ href }) => href)).toEqual(["/", ...hrefs]);
  });

  it.each<[RoleName[], string[]]>([
    [["reviewer"], reviewer],
    [["administrator"], ["/awards", "/registry/organisations", "/registry", "/desk"]],
    [
      ["administrator", "reviewer"],
      [...reviewer, "/registry", "/desk"],
    ],
    [["desk"], desk],
  ])("in a system for one province, for roles %j is the home page and %j", (roles, hrefs) => {
    expect(navigationItemsFor(aViewer(...roles), true).map(({ href }) => href)).toEqual(["/", ...hrefs]);
  });

  it.each([
    ["/desk/season", "seasons"],
    ["/desk/remind", "desk"],
    ["/decisions/d-1", "seasons"],
    ["/registry/seasons/new", "seasons"],
    ["/registry/law", "registry"],
    ["/passkeys", undefined],
  ])("counts %s under %s for the desk", (path, section) => {
    expect(findCurrentItem(navigationItemsFor(aViewer("desk")), path)?.labelKey).toBe(section);
  });

  it("is empty when signed out", () => {
    expect(navigationItemsFor(undefined)).toEqual([]);
  });
});
