import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { failureMetrics, type ProductMetric } from "#schemas/runtime/metrics.ts";

/** What AWS measures itself. The embedded host counts the same, except those in `awsOnlyMetrics`. */
type PlatformMetric =
  | "Requests"
  | "ServerErrors"
  | "ThrottledRequests"
  | "Errors"
  | "Throttles"
  | "WorkflowFailures"
  | "DeadLetters"
  | "BounceRate"
  | "ComplaintRate"
  | `Invocations of ${string}`;

export type MetricName = ProductMetric | PlatformMetric;

/** The embedded host has no dead-letter queue and no sender reputation. */
export const awsOnlyMetrics: readonly MetricName[] = ["DeadLetters", "BounceRate", "ComplaintRate"];

/** One figure of the CloudWatch dashboard and of `/_local`, with its alarm if it has one. */
export type Monitor = {
  /** Also names the alarm, and its runbook entry in infra/aws/constructs/README.md. */
  readonly name: string;
  readonly description: string;
  /** The description in Vietnamese, for `/_local`. */
  readonly label: string;
  /** Several metrics are added up. */
  readonly metrics: readonly MetricName[];
  readonly statistic: "Sum" | "Maximum";
  readonly periodMinutes: number;
  /**
   * Fires when one period exceeds `above`, or when `silentPeriods` in a row have no data. With `keepsState`, a period
   * without data changes nothing: SES may publish no rate while it sends nothing, and the rate is no better for that.
   */
  readonly alarm?: { readonly above: number; readonly keepsState?: true } | { readonly silentPeriods: number };
};

const perFiveMinutes = { statistic: "Sum", periodMinutes: 5 } as const;

/** The sweep's interval: a fault that lasts keeps its alarm on instead of raising it hourly. */
const perHour = { statistic: "Sum", periodMinutes: 60 } as const;

const backgroundMetrics = failureMetrics.filter((name) => name !== "SweepFailures");

const scheduleMonitors = Object.entries<FunctionSpec>(manifest).flatMap(([name, { on }]): Monitor[] =>
  typeof on === "object" && "schedule" in on
    ? [
        {
          name: `${name}NotRun`,
          description: `Runs of the scheduled function ${name}`,
          label: `Số lần chạy theo lịch của ${name}`,
          metrics: [`Invocations of ${name}`],
          statistic: "Sum",
          // With shorter periods, a metric that arrives late would raise the alarm.
          periodMinutes: Math.max(perFiveMinutes.periodMinutes, Number(/\d+/u.exec(on.schedule)?.[0])),
          alarm: { silentPeriods: 2 },
        },
      ]
    : [],
);

/** Everything that operators watch. Both hosts build their figures and alarms from this list. */
export const monitors: readonly Monitor[] = [
  {
    name: "Requests",
    description: "Requests to pages and the API",
    label: "Lượt gọi trang và API",
    metrics: ["Requests"],
    ...perFiveMinutes,
    // A flood that stays below the API's throttle raises no other alarm, and is billed.
    alarm: { above: 10_000 },
  },
  {
    // Pages turn every error into a response, so Lambda's Errors metric never sees them.
    name: "ServerErrors",
    description: "Responses with a 5xx status",
    label: "Lượt trả lời bị lỗi máy chủ (5xx)",
    metrics: ["ServerErrors"],
    ...perFiveMinutes,
    // A count, not a rate: on a quiet day a single request may be all the evidence.
    alarm: { above: 0 },
  },
  {
    name: "ThrottledRequests",
    description: "Requests rejected with status 429",
    label: "Lượt gọi bị từ chối vì quá nhiều (429)",
    metrics: ["ThrottledRequests"],
    ...perFiveMinutes,
    // A few are normal: one impatient client can reach a rate limit.
    alarm: { above: 20 },
  },
  {
    name: "Errors",
    description: "Functions that threw, crashed or timed out",
    label: "Hàm bị lỗi hoặc quá giờ",
    metrics: ["Errors"],
    ...perFiveMinutes,
    alarm: { above: 0 },
  },
  {
    name: "Throttles",
    description: "Throttled function invocations",
    label: "Lượt gọi hàm bị chặn vì quá tải",
    metrics: ["Throttles"],
    ...perFiveMinutes,
    alarm: { above: 0 },
  },
  {
    name: "WorkflowFailures",
    description: "Workflow executions that failed, timed out or were aborted",
    label: "Quy trình bị hỏng, quá hạn hoặc bị dừng",
    metrics: ["WorkflowFailures"],
    ...perFiveMinutes,
    alarm: { above: 0 },
  },
  ...scheduleMonitors,
  {
    name: "SweepFailures",
    description: "Failed steps of the hourly sweep",
    label: "Bước bị lỗi trong lượt rà soát hằng giờ",
    metrics: ["SweepFailures"],
    ...perHour,
    alarm: { above: 0 },
  },
  {
    name: "BackgroundFailures",
    description: "Failed emails, workflow resumes, audit checkpoints, follow-ups and timestamps",
    label: "Việc chạy nền bị lỗi: thư, quy trình, mốc kiểm toán, việc tiếp theo, dấu thời gian",
    metrics: backgroundMetrics,
    ...perHour,
    alarm: { above: 0 },
  },
  {
    name: "OldestUnsentMailAge",
    description: "Seconds that the oldest unsent email has waited",
    label: "Số giây mà thư chưa gửi lâu nhất đã chờ",
    metrics: ["OldestUnsentMailAge"],
    statistic: "Maximum",
    periodMinutes: 10,
    alarm: { above: 7200 },
  },
  {
    name: "PublicMailLimited",
    description: "Requests beyond the limits on email from public forms",
    label: "Yêu cầu gửi thư từ biểu mẫu công khai vượt giới hạn",
    metrics: ["PublicMailLimited"],
    statistic: "Sum",
    periodMinutes: 60,
    alarm: { above: 0 },
  },
  {
    name: "SilentVotes",
    description: "Votes that almost nobody has answered by half time",
    label: "Phiên quá nửa thời gian mà hầu như chưa ai bỏ phiếu",
    metrics: ["SilentVotes"],
    statistic: "Maximum",
    periodMinutes: 10,
    alarm: { above: 0 },
  },
  {
    name: "VotingOutages",
    description: "Checks that found voting impossible, and votes extended for it",
    label: "Lần không bỏ phiếu được, và phiên được gia hạn vì gián đoạn",
    metrics: ["VotingOutages"],
    statistic: "Sum",
    periodMinutes: 60,
    alarm: { above: 0 },
  },
  {
    name: "SendingHeld",
    description: "1 while the data is a restored copy that sends nothing",
    label: "Bằng 1 khi dữ liệu là bản sao khôi phục, chưa được gửi thư",
    metrics: ["SendingHeld"],
    statistic: "Maximum",
    periodMinutes: 10,
    alarm: { above: 0 },
  },
  {
    name: "HandledErrors",
    description: "Errors with a planned outcome, such as an unreadable upload",
    label: "Lỗi đã có cách xử lý, như tệp không đọc được",
    metrics: ["HandledErrors"],
    ...perHour,
  },
  {
    name: "DeadLetters",
    description: "Events in the dead-letter queue",
    label: "Sự kiện không xử lý được, đang chờ trong hàng đợi",
    metrics: ["DeadLetters"],
    statistic: "Maximum",
    periodMinutes: 5,
    alarm: { above: 0 },
  },
  {
    name: "Bounces",
    description: "Share of emails that bounce; SES may stop sending at 0.1",
    label: "Tỷ lệ thư bị trả lại",
    metrics: ["BounceRate"],
    statistic: "Maximum",
    periodMinutes: 60,
    alarm: { above: 0.03, keepsState: true },
  },
  {
    name: "Complaints",
    description: "Share of emails reported as spam; SES reviews the account at 0.001, and may stop sending at 0.005",
    label: "Tỷ lệ thư bị báo là thư rác",
    metrics: ["ComplaintRate"],
    statistic: "Maximum",
    periodMinutes: 60,
    alarm: { above: 0.0008, keepsState: true },
  },
];
