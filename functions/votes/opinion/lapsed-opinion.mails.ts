import { type MailBlock, paragraph } from "#functions/platform/mails/mail-body.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { SessionMailRecipient } from "../session/session.mails.ts";

const describeLapse = (inRound: string): string =>
  `Ý kiến bằng văn bản được nhập cho ông/bà${inRound} đã hết hiệu lực và không được tính: đến giờ đóng phiên chưa có hai người đọc khớp nhau, hoặc danh sách hay vai trò của ông/bà đã thay đổi.`;

/**
 * Tells a member that her written opinion was not counted. An email with these blocks must not be held for the daily
 * digest, whose row would omit them.
 */
export const lapsedOpinionBlocks = ({ results }: Session, to: SessionMailRecipient): MailBlock[] =>
  results
    .filter(({ opinions = [] }) => opinions.some(({ personId, end }) => personId === to.personId && end === "lapsed"))
    .map(({ round }) => paragraph(describeLapse(results.length > 1 ? ` ở vòng ${round}` : "")));
