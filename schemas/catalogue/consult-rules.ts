/**
 * Deadlines for consulting another office about a nominee and for answering public objections. An unanswered
 * consultation blocks nothing.
 */
export const consultRules = {
  /** The default time that the office has to answer. */
  workingDays: 10,
  maxDays: 90,
  /** Days after the deadline during which an answer is still accepted. */
  graceDays: 60,
  /** Working days in which the desk must answer an objection. */
  objectionWorkingDays: 3,
  /** The default question, which the requester may edit. In Vietnamese, because offices read it. */
  question:
    "Quý cơ quan có biết điều gì khiến không nên khen thưởng đơn vị, cá nhân này không? Ví dụ: còn nợ thuế, nợ bảo hiểm xã hội, đang bị xử phạt, đang có khiếu nại.",
} as const;
