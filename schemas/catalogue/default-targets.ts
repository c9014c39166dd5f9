import type { OrganisationKind } from "../registry/registry.ts";

type DefaultTarget = { readonly name: string; readonly unit: string };

const cooperativeTargets: readonly DefaultTarget[] = [
  { name: "Doanh thu cả năm", unit: "triệu đồng" },
  { name: "Thu nhập bình quân của một lao động", unit: "triệu đồng/tháng" },
  { name: "Thành viên mới", unit: "người" },
];
const allianceTargets: readonly DefaultTarget[] = [
  { name: "Hợp tác xã thành lập mới", unit: "HTX" },
  { name: "Hợp tác xã được tư vấn, hỗ trợ", unit: "HTX" },
  { name: "Lượt người được bồi dưỡng, tập huấn", unit: "người" },
];

/** Returns the targets that prefill a unit's pledge. The unit may remove them or add others. */
export const defaultPledgeTargets = (kind: OrganisationKind): readonly DefaultTarget[] =>
  kind === "provincial-alliance" ? allianceTargets : cooperativeTargets;
