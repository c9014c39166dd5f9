import { expect, it } from "vitest";
import { parseStaffRoles } from "#functions/registry/import/staff/staff-roles.rules.ts";

it.each([
  ["Ủy viên\nHội đồng", ["council-member"]],
  ["Chủ tịch\r\nHội đồng", ["council-chair"]],
  ["Phó Chủ tịch\nHội đồng", ["council-member"]],
  ["Ủy viên Hội đồng\nThi đua - Khen thưởng", ["council-member"]],
  ["Người thẩm định\nCụm trưởng", ["reviewer", "leader"]],
  ["Chủ tịch\nChủ tịch Hội đồng", ["chairman", "council-chair"]],
  ["Quản trị; Ủy viên\nHội đồng", ["administrator", "council-member"]],
  ["Người\nthẩm định\n\nCụm\ntrưởng", ["reviewer", "leader"]],
  ["Người thẩm định\nLái xe", ["reviewer", undefined]],
])("reads the roles in %j", (text, roles) => {
  expect(parseStaffRoles(text, true)).toEqual(roles);
});
