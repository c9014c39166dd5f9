import { expect, it } from "vitest";
import { buildNominationTimeline } from "#functions/tracking/timeline/timeline.rules.ts";

it.each([
  ["province-review", "Kết quả cuộc họp ngày 08/10/2022: cần sửa", "Chuyển nơi khác thẩm định"],
  ["cluster-vote", "Kết quả cuộc họp ngày 08/10/2022: cần sửa", "Kết quả cuộc họp được chuyển lại để sửa"],
  ["cluster-vote", "Kết quả cuộc họp ngày 08/10/2022: chờ xác nhận", "Gửi kết quả cuộc họp để xác nhận"],
  ["cluster-vote", "Quá hạn", "Chuyển nơi khác xử lý"],
])("titles a stored move at %s, for the reason “%s”, as “%s”", (stage, reason, title) => {
  const event = {
    kind: "reassigned",
    at: "2022-10-10T03:00:00.000Z",
    actor: { kind: "system" },
    facts: { stage, reason },
  };
  expect(buildNominationTimeline([event], [], { people: [], organisations: [] }, "vi")).toMatchObject([{ title }]);
});
