import type { Language } from "#schemas/primitives.ts";

const vi = {
  title: "Các lần chạy quy trình",
  lead: "Mỗi hồ sơ đã nộp, mỗi phiên bỏ phiếu và mỗi quyết định là một lần chạy của một máy trạng thái (Step Functions). Mới nhất ở trên.",
  all: "Tất cả",
  machines: { nomination: "Hồ sơ", session: "Phiên bỏ phiếu", decision: "Quyết định" },
  range: (first: number, last: number, count: number) =>
    count === 0 ? "Chưa có lần chạy nào." : `Từ ${first} đến ${last}, trong ${count} lần chạy`,
  more: "Xem tiếp",
  statuses: new Map([
    ["RUNNING", "Đang chạy"],
    ["SUCCEEDED", "Đã xong"],
    ["FAILED", "Hỏng"],
    ["TIMED_OUT", "Quá hạn"],
    ["ABORTED", "Đã dừng"],
  ]),
  endings: {
    decided: "Đã có quyết định",
    rejected: "Bị từ chối",
    "not-chosen": "Không được chọn",
    withdrawn: "Đã rút",
    lapsed: "Hết hạn",
    proposed: "Đã trình cấp trên",
  },
  decision: (number: string) => `Quyết định ${number}`,
  draft: "Dự thảo quyết định",
  revision: "Hợp tác xã bổ sung",
  chair: "Chủ trì phiên",
  round: (round: number) => `Người bỏ phiếu, vòng ${round}`,
  graph: "Máy trạng thái",
  graphOf: (path: string) => `Sơ đồ máy trạng thái. Đường đã đi: ${path}`,
  legend:
    "Nét liền là đường đã đi, ô tô đậm là trạng thái hiện tại hoặc cuối cùng. Ô viền đôi chờ người trả lời (task token). Ô bo tròn là một lựa chọn; mũi tên chỉ ghi một phần điều kiện của nó.",
  waits: "Đã chờ ở đâu",
  waiting: "đang chờ",
  timesOut: "hết thời gian chờ lúc",
  timeoutNote: "Hạn xử lý thật được lưu trong hồ sơ và có thể khác mốc này. Tác vụ chạy mỗi giờ áp dụng hạn đó.",
  related: "Các lần chạy liên quan",
  history: "Lịch sử",
  historyLead:
    "Giờ Việt Nam, theo đồng hồ của máy chạy thử. Mở một dòng để xem đầu vào, đầu ra và các lựa chọn sau đó.",
  cli: "Đọc bằng AWS CLI",
};

const en: typeof vi = {
  title: "State machine executions",
  lead: "Each submitted dossier, each vote and each decision is one execution of a Step Functions state machine. The newest comes first.",
  all: "All",
  machines: { nomination: "Dossiers", session: "Votes", decision: "Decisions" },
  range: (first, last, count) => (count === 0 ? "No executions yet." : `Executions ${first} to ${last} of ${count}`),
  more: "Next page",
  statuses: new Map([
    ["RUNNING", "Running"],
    ["SUCCEEDED", "Succeeded"],
    ["FAILED", "Failed"],
    ["TIMED_OUT", "Timed out"],
    ["ABORTED", "Aborted"],
  ]),
  endings: {
    decided: "Awarded",
    rejected: "Refused",
    "not-chosen": "Not chosen",
    withdrawn: "Withdrawn",
    lapsed: "Lapsed",
    proposed: "Proposed to the grantor",
  },
  decision: (number) => `Decision ${number}`,
  draft: "Draft decision",
  revision: "Resubmission by the unit",
  chair: "Chair of the session",
  round: (round) => `Voters, round ${round}`,
  graph: "State machine",
  graphOf: (path) => `Graph of the state machine. Path taken: ${path}`,
  legend:
    "Solid lines are the path taken, and the filled box is the current or last state. A box with double sides waits for a person, with a task token. A rounded box is a choice, whose arrows show only part of its conditions.",
  waits: "Where it waited",
  waiting: "waiting now",
  timesOut: "times out on",
  timeoutNote: "The real deadline is stored with the record, and can differ. The hourly job enforces it.",
  related: "Related executions",
  history: "History",
  historyLead:
    "Times are in Vietnam, by the local host’s clock. Open a row to see its inputs, its outputs and the choices after it.",
  cli: "Read it with the AWS CLI",
};

export const executionMessages: Readonly<Record<Language, typeof vi>> = { vi, en };
