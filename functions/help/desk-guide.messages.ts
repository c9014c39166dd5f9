import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { consultRules } from "#schemas/catalogue/consult-rules.ts";
import {
  duplicateWorkingDays,
  maxReminders,
  maxStandInDays,
  waitPolicies,
} from "#schemas/catalogue/reminder-policy.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import { revisionWorkingDays, stages } from "#schemas/catalogue/stages.ts";
import { type HelpLink, nameButtons, namePages } from "./guide-names.messages.ts";

/** A string is a label to look for on the screen. */
export type Mention = string | number | HelpLink;
export type GuideText = { readonly words: readonly string[]; readonly mentions: readonly Mention[] };
/** Paragraphs by their headings, in reading order. */
export type GuideEntries = Readonly<Record<string, GuideText>>;

const text = (words: readonly string[], ...mentions: readonly Mention[]): GuideText => ({ words, mentions });

const provinceDays = stages["province-review"].workingDays;
const takeOverDays = waitPolicies.reviewer.passOn;
const deskDays = stages.appraisal.workingDays;
const councilDays = stages["council-vote"].workingDays;
const signingDays = stages.decision.workingDays;

const vi = (page = namePages("vi"), button = nameButtons("vi")) => ({
  title: "Một năm thi đua, khen thưởng",
  lead: text`Mỗi ngày, ông/bà mở ${page.home}: việc gấp nhất ở trên cùng. Chữ in đậm dưới đây là tên nút hoặc mục trên màn hình. Đợt xét riêng của tỉnh do người thẩm định điều hành ở trang ${page.province}.`,
  headings: { year: "Các bước trong năm", mistakes: "Tôi đã làm nhầm", departures: "Có người nghỉ, chuyển công tác" },
  year: {
    "Chuẩn bị": text`Với hệ thống mới, người quản trị mở ${page.registry} và làm theo bảng ${button.checklist}; việc mở đợt xét để đến bước 3. Mỗi năm, xin xem lại ${page.clusters} và ${page.regulations}. Ở trang ${page.law}, đối chiếu từng nội dung rồi đánh dấu ${button.confirmLaw}; nếu không, quyết định sẽ thiếu căn cứ hoặc tiền thưởng. Khi có lịch nghỉ mới, người quản trị mở ${page.daysOff}, bấm ${button.addDayOff}.`,
    "Mở đăng ký thi đua": text`Năm đó phải có cụm thi đua trước. Ở trang ${page.newCampaign}, ghi năm, hạn và lời giao ước, rồi bấm ${button.launch}. Chỉ đơn vị đã ký giao ước mới được đề nghị cờ và danh hiệu của năm. Nếu có đơn vị lỡ hạn, mở ${page.campaigns}, chọn ${button.admitLate}.`,
    "Mở đợt xét": text`Ở trang ${page.newSeason}, xem lại năm, ngày nhận hồ sơ, hình thức khen thưởng và phong trào, rồi bấm ${button.season.act}. Đơn vị tự nộp hồ sơ; tỉnh có ${provinceDays} ngày làm việc để thẩm định, rồi gửi tờ trình. Hồ sơ đề nghị cờ hằng năm còn qua cụm bình xét, do cụm trưởng mở phiên.`,
    "Theo dõi, đôn đốc": text`Trang ${page.board} ghi nơi nào chậm và vì sao; trang ${page.remind} nhắc tất cả cùng lúc. Mỗi việc được nhắc tối đa ${maxReminders} lần, kể cả thư tự động. Sau đó xin gọi điện, hoặc bấm ${button.stall.reassign}. Tỉnh trễ ${takeOverDays} ngày làm việc thì hồ sơ tự chuyển về Ban. Khi có người hỏi, gõ mã hồ sơ hoặc tên đơn vị vào ô tìm ở đầu trang.`,
    "Thẩm định": text`Ban có ${deskDays} ngày làm việc. Ở trang ${page.home}, bấm ${button.openReview} (hoặc ${button.beginReviews} khi có nhiều hồ sơ), đọc, chọn ý kiến rồi bấm ${button.review.approve.act}; hồ sơ đề nghị cờ cần có điểm. Nếu chọn ${button.review.returnDossier.title}, đơn vị có ${revisionWorkingDays} ngày làm việc để nộp lại. Với cả danh sách của một tỉnh, bấm ${button.approveList}.`,
    "Giải quyết đơn thư, hồ sơ trùng": text`Khi có đơn thư hoặc thanh tra, mở hồ sơ, chọn ${button.hold.freeze}; có kết luận thì chọn ${button.hold.lift} và ghi kết quả, kể cả khi có vi phạm. Ý kiến phản đối (hạn ${consultRules.objectionWorkingDays} ngày làm việc) và hồ sơ trùng (hạn ${duplicateWorkingDays} ngày làm việc) hiện ở trang ${page.home}. Hồ sơ phải chờ đến khi ông/bà làm xong mục ${button.stall.objection} hoặc ${button.duplicate}. Khen thưởng cũ chỉ được đối chiếu sau khi xác nhận ở trang ${page.earlierAwards}.`,
    "Tổ chức Hội đồng bỏ phiếu": text`Bước này có ${councilDays} ngày làm việc. Nếu đợt xét có công khai danh sách, phải chờ hết những ngày đó. Ở trang ${page.sessions}, bấm ${button.newVote}, xem danh sách và giờ đóng phiên, bấm ${button.opening.form.button}, rồi ${button.opening.preview.open}. Thành viên bỏ phiếu qua đường dẫn trong thư. Nếu còn ít phiếu, chọn ${button.vote.remind.link} hoặc ${button.vote.extend.link}. Hệ thống tự kiểm phiếu; sau đó ông/bà chọn ${button.minutes}.`,
    "Trình ký": text`Hệ thống tự lập dự thảo quyết định cho các hồ sơ được Hội đồng chọn. Hồ sơ đột xuất không qua bỏ phiếu: ở trang ${page.decisions}, bấm ${button.draft}. Chủ tịch có ${signingDays} ngày làm việc để ký qua đường dẫn trong thư. Nếu chậm, mở dự thảo, bấm ${button.decision.remind}.`,
    "Ban hành": text`Chủ tịch ký xong, hệ thống cấp số, đóng dấu và công bố. Nếu cơ quan ký bằng USB token hoặc trên giấy, mở quyết định, chọn ${button.signing.title}, ghi số và ngày, bấm ${button.signing.draw}. Tải bản đã ký lên rồi bấm ${button.signing.send}; một cán bộ khác của Ban, người quản trị hoặc Chủ tịch đăng nhập để đối chiếu. Bằng để in và danh sách khen thưởng có ở từng quyết định, trong trang ${page.decisions}.`,
    "Báo cáo, nộp lưu": text`Ở trang ${page.reports}, chọn kỳ rồi bấm ${button.report}. Để nộp lưu, nhờ người vận hành máy chủ chạy lệnh ${"npx suy-ton export"} theo năm của đợt xét, dù quyết định ký vào năm sau. Thư mục nhận được có hồ sơ, biên bản, tờ trình và quyết định; mở tệp data/index.html để xem.`,
  },
  mistakes: {
    "Ghi sai đợt xét, hoặc cần gia hạn": text`Ở trang ${page.seasons}, chọn ${button.editSeason}, ghi nội dung đúng và lý do rồi bấm ${button.season.edit.act}. Sai năm hoặc loại đợt thì bấm ${button.season.remove.title} và mở đợt khác; chỉ xóa được khi chưa có hồ sơ nào nộp.`,
    "Ghi sai tên, địa chỉ thư": text`Ở trang ${page.roles}, chọn ${button.seat.correct}. Thư về việc đang chờ được gửi tới địa chỉ mới. Đề nghị gửi nhầm mà chưa ai trả lời thì tìm ở trang ${page.registry}, chọn ${button.withdrawProposal}.`,
    "Đã đồng ý một hồ sơ không đủ điều kiện": text`Tìm hồ sơ ở trang ${page.board}, chọn ${button.hold.refuse} và ghi lý do. Hồ sơ chưa trình Hội đồng thì phải tạm dừng xét trước; đã trình thì cần Chủ tịch đồng ý; đang bỏ phiếu thì chờ kết quả. Hồ sơ đã kết thúc không mở lại được.`,
    "Mở phiên sai danh sách": text`Mở phiên đó ở trang ${page.sessions}, chọn ${button.vote.cancel.link} trước khi kiểm phiếu, rồi mở phiên mới.`,
    "Dự thảo quyết định có chỗ sai": text`Mở dự thảo ở trang ${page.decisions}. Lỗi gõ thì chọn ${button.typo}. Có người đang tạm dừng xét thì bấm ${button.redraft}. Sai chỗ khác thì chọn ${button.decision.cancel} rồi lập lại.`,
    "Quyết định đã ban hành có chỗ sai": text`Mở quyết định ở trang ${page.decisions}, chọn ${button.decision.acts.correct}, ${button.decision.acts.change} hoặc ${button.decision.acts.revoke}; Chủ tịch ký một quyết định mới. Nếu chỉ tải nhầm tệp, chọn ${button.replaceCopy} để người thứ hai xác nhận tệp đúng.`,
  },
  departures: {
    "Có người thay, hoặc chưa có": text`Người quản trị mở ${page.roles}, chọn ${button.seat.handOver}; việc đang chờ theo sang người mới. Nếu chưa có ai nhận, ở trang bàn giao chọn ${button.endSeat}. Vai trò có quyền quyết định hoặc bỏ phiếu cần người thứ hai đồng ý trong ${seatRules.workingDaysToAgree} ngày làm việc. Riêng khi mới lập hệ thống, người quản trị đầu tiên được tự thay đổi vai trò, cho đến ${seatRules.coolingOffDays} ngày sau khi ghi người khác vào một vai trò quyết định, hoặc đến khi có người nhận vai trò đó bằng cách khác, kể cả làm thay.`,
    "Người duyệt cũng đã nghỉ": text`Ông/bà cứ gửi đề nghị. Với vai trò có quyền quyết định, hết hạn thì hệ thống hỏi thêm một lần: Chủ tịch và Chủ tịch Hội đồng, hoặc các ủy viên Hội đồng.`,
    "Không còn người quản trị": text`Chủ tịch hoặc Chủ tịch Hội đồng đề nghị người mới từ trang ${page.home} của mình. Nếu cả hai cũng đã nghỉ, xin nhờ người vận hành máy chủ nạp tệp danh bạ.`,
    "Chỉ vắng một thời gian": text`Trước khi vắng, mở ${page.standIn} và cử người trong tối đa ${maxStandInDays} ngày. Người làm thay Ban hoặc Chủ tịch cần người thứ hai đồng ý.`,
  },
});

const en = (page = namePages("en"), button = nameButtons("en")) => ({
  title: "A year of emulation and awards",
  lead: text`Open ${page.home} every day: the most urgent work comes first. Bold words below are the names of buttons or sections on the screen. A province’s own season is run by its reviewer, on the page ${page.province}.`,
  headings: { year: "The year, step by step", mistakes: "I made a mistake", departures: "Somebody has left" },
  year: {
    "Get ready": text`In a new system, an administrator opens ${page.registry} and follows the list ${button.checklist}, but opens no season before step 3. Each year, check ${page.clusters} and ${page.regulations}. On ${page.law}, check each entry and tick ${button.confirmLaw}, or decisions will omit that legal basis or prize. When new days off are announced, an administrator opens ${page.daysOff} and presses ${button.addDayOff}.`,
    "Open the registration": text`The year must have its clusters first. On ${page.newCampaign}, enter the year, the deadline and the pledge, and press ${button.launch}. Only units that sign the pledge can be nominated for that year’s flag and titles. If a unit misses the deadline, open ${page.campaigns} and choose ${button.admitLate}.`,
    "Open a season": text`On ${page.newSeason}, check the year, the dates, the awards and the campaign, and press ${button.season.act}. Units submit their own dossiers, and their province has ${provinceDays} working days to review each. The province then sends its submission. A dossier for the annual flag also goes to its cluster, whose leader opens the vote.`,
    "Watch and remind": text`The page ${page.board} says who is late and why, and ${page.remind} reminds them all at once. A task gets at most ${maxReminders} reminders, including automatic ones. After that, phone, or press ${button.stall.reassign}. A province’s review moves to the desk once it is ${takeOverDays} working days late. When someone asks about a dossier, type its reference or the unit’s name into the search field at the top.`,
    "Appraise the dossiers": text`The desk has ${deskDays} working days. On ${page.home}, press ${button.openReview}, or ${button.beginReviews} if several wait. Read the dossier, choose your answer and press ${button.review.approve.act}; a flag needs a score. If you choose ${button.review.returnDossier.title}, the unit has ${revisionWorkingDays} working days to submit again. For a province’s whole list, press ${button.approveList}.`,
    "Settle complaints and duplicates": text`If there is a complaint or an inspection, open the dossier and choose ${button.hold.freeze}. Once there is a finding, choose ${button.hold.lift} and record it, even if it is a violation. Objections (due in ${consultRules.objectionWorkingDays} working days) and duplicates (due in ${duplicateWorkingDays}) appear on ${page.home}. The dossier waits until you have finished ${button.stall.objection} or ${button.duplicate}. An award from before this system counts only once it is confirmed on ${page.earlierAwards}.`,
    "Hold the council’s vote": text`This step has ${councilDays} working days. If the season publishes its nominees, those days must end first. On ${page.sessions}, press ${button.newVote}, check the list and the closing time, press ${button.opening.form.button}, and then ${button.opening.preview.open}. Members vote by emailed link. If few have voted, choose ${button.vote.remind.link} or ${button.vote.extend.link}. The system counts the ballots; afterwards, choose ${button.minutes}.`,
    "Get the decision signed": text`The system drafts a decision for the dossiers that the council chose. An ad-hoc season has no vote, so open ${page.decisions} and press ${button.draft}. The chairman has ${signingDays} working days to sign by emailed link. If that is late, open the draft and press ${button.decision.remind}.`,
    "Issue it": text`Once the chairman has signed, the system numbers, seals and publishes the decision. If your office signs with a USB token or on paper, open the decision and choose ${button.signing.title}. Enter the number and date, and press ${button.signing.draw}. Upload the signed copy and press ${button.signing.send}; another desk officer, an administrator or the chairman then signs in to compare it. Each decision on ${page.decisions} has its certificates and its list of awardees.`,
    "Report and archive": text`On ${page.reports}, choose the period and press ${button.report}. For the archive, ask the server’s operator to run ${"npx suy-ton export"} for the season’s year, even if its decisions were signed in the next. The resulting folder holds the dossiers, minutes, submissions and decisions; open data/index.html to read them.`,
  },
  mistakes: {
    "A season is wrong, or needs more time": text`On ${page.seasons}, choose ${button.editSeason}, correct it, give a reason and press ${button.season.edit.act}. If its year or kind is wrong, press ${button.season.remove.title} and open another. That is possible only until a dossier is submitted.`,
    "A name or an email address is wrong": text`On ${page.roles}, choose ${button.seat.correct}. Emails about waiting work go to the new address. To take back a proposal that nobody has answered, open it from ${page.registry} and choose ${button.withdrawProposal}.`,
    "I approved a dossier that does not qualify": text`Find it on ${page.board}, choose ${button.hold.refuse} and give the reason. If it has not reached the council, put it on hold first. If it has, the chairman must agree, and an open vote must end first. A closed dossier cannot be reopened.`,
    "A vote has the wrong list": text`Open it from ${page.sessions}, choose ${button.vote.cancel.link} before the count, and open a new one.`,
    "A draft decision is wrong": text`Open it from ${page.decisions}. For a typo, choose ${button.typo}. If an awardee is on hold, press ${button.redraft}. For anything else, choose ${button.decision.cancel} and draft it again.`,
    "An issued decision is wrong": text`Open it from ${page.decisions} and choose ${button.decision.acts.correct}, ${button.decision.acts.change} or ${button.decision.acts.revoke}; the chairman then signs a new decision. If you only uploaded the wrong file, choose ${button.replaceCopy}, and a second person confirms the right one.`,
  },
  departures: {
    "With or without a successor": text`An administrator opens ${page.roles} and chooses ${button.seat.handOver}; the waiting work follows. If nobody takes over, choose ${button.endSeat} on that form. A decision-making or voting role needs a second person’s approval within ${seatRules.workingDaysToAgree} working days. The exception is a new system’s first administrator, who changes roles alone until ${seatRules.coolingOffDays} days after giving someone else a decision-making role, or until someone gets one in another way, even as a stand-in.`,
    "The person who must approve has left too": text`Send the proposal anyway. If it is about a decision-making role and nobody answers in time, the system asks once more: the chairman and the council’s chair, or else the council’s members.`,
    "No administrator is left": text`The chairman or the council’s chair proposes a new one from their own ${page.home}. If both have left too, ask the server’s operator to load a registry file.`,
    "Somebody is only away for a while": text`Before you go, open ${page.standIn} and name someone for up to ${maxStandInDays} days. A stand-in for the desk or the chairman needs a second person’s approval.`,
  },
});

type DeskGuide = Readonly<Record<"year" | "mistakes" | "departures", GuideEntries>> &
  Pick<ReturnType<typeof vi>, "title" | "lead" | "headings">;

export const deskGuideMessages = defineMessages<DeskGuide>({ vi: vi(), en: en() });
