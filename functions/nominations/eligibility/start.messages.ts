import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { grantors } from "#schemas/catalogue/competences.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { withCount } from "#schemas/values/plural.ts";
import { writingMessages } from "../achievement-report/writing.messages.ts";
import type { NominationObstacle } from "./eligibility.rules.ts";
import { awardTitle } from "./past-awards.rules.ts";
import { warningMessages } from "./warnings.messages.ts";

export const startMessages = defineMessages({
  vi: {
    title: "Đề nghị khen thưởng mới",
    nationalGrantor: "Liên minh HTX Việt Nam xét tặng",
    lead: (day: string) => `Tiêu chuẩn chính ghi dưới mỗi hình thức. Hạn gần nhất: ${day}.`,
    otherGrantors: "Khen thưởng của tỉnh, Nhà nước",
    otherOffers: (count: number, day: string) => `${count} hình thức. Hạn gần nhất: ${day}`,
    byPaperOrEmail:
      "Trước khi nộp, ông/bà xác nhận đã nhập đúng theo hồ sơ giấy có chữ ký, hoặc gửi đơn vị xác nhận qua thư điện tử.",
    byEmail: "Hồ sơ này chỉ nộp được sau khi cán bộ của đơn vị xác nhận qua thư điện tử.",
    byList: "Tặng giấy khen theo danh sách, ở trang “Tờ trình”, thì không cần hồ sơ.",
    noAppraiser: "Tỉnh chưa có người khác để thẩm định hồ sơ này",
    noAppraiserNext:
      "Người lập giúp hồ sơ không được thẩm định hồ sơ đó. Ông/bà vẫn nộp được cho kịp hạn; hồ sơ sẽ chờ đến khi quản trị viên giao vai trò thẩm định cho người thứ hai.",
    season: "Đợt xét",
    seasonMissing: "Chọn đợt xét",
    openUntil: (day: string) => `Nhận hồ sơ đến hết ${day}`,
    grantedByOthers: "Danh hiệu do hợp tác xã tự xét tặng",
    notNow: "Các đợt hiện chưa nhận hồ sơ",
    hindered: "Đơn vị của ông/bà không đề nghị khen thưởng được nữa",
    unpledged: (year: number) => `Chưa đăng ký thi đua năm ${year}`,
    register: "Đăng ký thi đua",
    keptUnpledged: "Hồ sơ này được giữ nguyên, nhưng chỉ nộp được khi đơn vị đã ký giao ước.",
    none: "Hiện không có đợt xét nào đang nhận hồ sơ",
    noneNext: "Khi có đợt mới, Liên minh HTX tỉnh sẽ thông báo. Hồ sơ cũ của ông/bà vẫn còn trong danh sách.",
    noneToWrite: "Muốn nhập thêm hồ sơ, người thẩm định của tỉnh mở đợt xét mới hoặc gia hạn đợt đã có.",
    forKinds: {
      collective: "Cho tập thể",
      individual: "Cho cá nhân",
      both: "Cho tập thể hoặc cá nhân",
    },
    nomineeTitle: "Đề nghị cho ai?",
    nomineeLead: "Sau bước này hồ sơ được tạo và lưu lại ngay. Chưa gửi cho ai cả.",
    who: "Đối tượng được đề nghị",
    wholeUnit: (name: string | undefined) => (name === undefined ? "Cả đơn vị" : `Cả đơn vị: ${name}`),
    team: "Một tập thể trong đơn vị",
    teamName: "Tên tập thể",
    teamHint: "Ví dụ: Tổ sản xuất số 2, HTX Pô Kô",
    person: "Một cá nhân",
    personName: "Họ và tên",
    personHint: "Như sẽ in trên bằng. Ví dụ: Nguyễn Thị Hoa",
    position: "Chức vụ",
    positionHint: (isAlliance: boolean) =>
      `Không viết tắt. Hệ thống tự thêm tên và địa chỉ đơn vị. Ví dụ: Kế toán trưởng${isAlliance ? ". Với người ngoài Liên minh, ghi thêm nơi công tác và tỉnh, ví dụ: Phó Giám đốc Sở Công Thương tỉnh Gia Lai. Người của Liên minh kiêm chức vụ ở nơi khác thì ghi cả tên Liên minh" : ""}`,
    notAPerson: "Đây là tên một tập thể. Ghi họ và tên một người, hoặc chọn đề nghị cho tập thể",
    salutation: "Danh xưng in trên bằng",
    mr: "Ông",
    ms: "Bà",
    anotherPerson: "Đây là người khác, trùng họ tên với người đã được đề nghị",
    anotherPersonHint: "Chỉ đánh dấu ở lần đề nghị đầu tiên cho người này. Khen thưởng của hai người được tính riêng.",
    mayBeNamesake: "Nếu đây là người khác trùng họ tên, hãy đánh dấu ô này rồi tạo hồ sơ",
    whichPerson: "Đơn vị có nhiều người cùng họ tên này. Đây là ai?",
    firstOfName: "Người được đề nghị đầu tiên",
    namesake: (position: string) => `Người đã ghi chức vụ: ${position}`,
    whichPersonMissing: "Chọn đúng người, hoặc đánh dấu “Đây là người khác”",
    samePosition:
      "Một người trùng họ tên đã ghi chức vụ này. Nếu là người khác, hãy ghi rõ hơn, ví dụ thêm tổ hoặc năm sinh; nếu là người đó, hãy bỏ đánh dấu “Đây là người khác”",
    organisation: "Ông/bà đề nghị thay mặt",
    papers: "Giấy tờ cần có",
    drawn: "Chưa có báo cáo thành tích, tờ trình thì hệ thống soạn giúp.",
    meritOnly: "Không cần giấy tờ. Ở bước sau, ông/bà chỉ ghi một câu thành tích.",
    scored: (group: string) => `Điểm thì ông/bà ghi ngay trên trang, theo thang của ${group}.`,
    papersHint: "Ông/bà chuẩn bị những giấy tờ sau. Chụp ảnh rõ bằng điện thoại cũng được, nộp dần từng tờ cũng được.",
    extraPapers: "Nếu có:",
    act: "Tạo hồ sơ",
    otherAward: "Chọn hình thức khác",
    many: "Nhiều người? Gửi một bảng Excel",
    chooseWho: "Chọn đề nghị cho ai",
    teamNameMissing: "Điền tên tập thể, như sẽ in trên bằng. Ví dụ: Tổ sản xuất số 2, HTX Pô Kô",
    nameMissing: "Điền tên, như sẽ in trên bằng. Ví dụ: Nguyễn Thị Hoa",
    positionMissing: "Điền chức vụ. Ví dụ: Kế toán trưởng",
    noAlliance: (province: string) =>
      `Danh bạ chưa có Liên minh HTX của ${province}, nên chưa biết gửi hồ sơ tới đâu. Hãy báo người quản trị.`,
  },
  en: {
    title: "New nomination",
    nationalGrantor: "Granted by the Vietnam Cooperative Alliance",
    lead: (day) => `The main conditions are below each award. The next deadline is ${day}.`,
    otherGrantors: "Provincial and State awards",
    otherOffers: (count, day) => `${withCount(count, "award")}. Next deadline: ${day}`,
    byPaperOrEmail:
      "Before you submit it, declare it a copy of the signed papers, or ask the unit to confirm it by email.",
    byEmail: "This dossier can be submitted only after an officer of the unit confirms it by email.",
    byList: "Commendations by list, on the page “Submissions”, need no dossier.",
    noAppraiser: "The province has nobody else to appraise this dossier",
    noAppraiserNext:
      "A dossier’s writer may not appraise it. You can still submit it in time. It then waits until an administrator appoints a second reviewer.",
    season: "Season",
    seasonMissing: "Choose the season",
    openUntil: (day: string) => `Accepts nominations until the end of ${day}`,
    grantedByOthers: "Titles that the cooperative grants itself",
    notNow: "Seasons not accepting nominations now",
    hindered: "Your unit can no longer nominate",
    unpledged: (year: number) => `Not registered for ${year}`,
    register: "Register",
    keptUnpledged: "This dossier is kept, but can only be submitted once the pledge is signed.",
    none: "No season is accepting nominations at present",
    noneNext: "The provincial alliance will tell you of a new one. Your earlier dossiers are still in the list.",
    noneToWrite: "To enter more dossiers, the province’s reviewer opens a season or extends one.",
    forKinds: {
      collective: "For collectives",
      individual: "For individuals",
      both: "For collectives or individuals",
    },
    nomineeTitle: "Who is nominated?",
    nomineeLead: "This step creates and saves the dossier. It is not submitted yet.",
    who: "Nominee",
    wholeUnit: (name: string | undefined) => (name === undefined ? "The whole unit" : `The whole unit: ${name}`),
    team: "A team within it",
    teamName: "Name of the team",
    teamHint: "For example: Production team 2, Pô Kô cooperative",
    person: "One person",
    personName: "Full name",
    personHint: "As it should be printed. For example: Nguyễn Thị Hoa",
    position: "Position",
    positionHint: (isAlliance) =>
      `In Vietnamese, without abbreviations. The unit and its address are added for you. For example: Kế toán trưởng${isAlliance ? ". For somebody outside the alliance, add the employer and province, as in: Phó Giám đốc Sở Công Thương tỉnh Gia Lai. If your own officer holds a second office, name the alliance in the post too" : ""}`,
    notAPerson: "This is the name of a collective. Enter one person’s name, or choose a team above",
    salutation: "Form of address on the certificate",
    mr: "Ông (Mr)",
    ms: "Bà (Ms)",
    anotherPerson: "This is another person with the name of an earlier nominee",
    anotherPersonHint:
      "Tick it only on this person’s first nomination. The two people’s awards are counted separately.",
    mayBeNamesake: "If this is another person of the same name, tick this box and send the form again",
    whichPerson: "Several people in the unit have this name. Which one is this?",
    firstOfName: "The one who was nominated first",
    namesake: (position) => `The one recorded as: ${position}`,
    whichPersonMissing: "Choose the person, or tick “This is another person”",
    samePosition:
      "A person of this name already has this position. For another person, add a team or year of birth; for the same person, untick “This is another person”",
    organisation: "You nominate on behalf of",
    papers: "Documents needed",
    drawn: "If you have no achievement report or submission letter, they can be generated.",
    meritOnly: "No documents are needed. The next step asks only for one line of merit.",
    scored: (group) => `Points are entered online, using the ${group}’s criteria.`,
    papersHint: "You need to provide these. A clear phone photograph will do, and they can be sent one at a time.",
    extraPapers: "If available:",
    act: "Create the dossier",
    otherAward: "Choose another award",
    many: "Many people? Send one spreadsheet",
    chooseWho: "Choose who is nominated",
    teamNameMissing: "Enter the team’s name as it should be printed. For example: Production team 2, Pô Kô cooperative",
    nameMissing: "Enter the name as it should be printed. For example: Nguyễn Thị Hoa",
    positionMissing: "Enter the position. For example: Kế toán trưởng",
    noAlliance: (province: string) =>
      `The registry has no alliance for ${province}, so the dossier cannot be routed. Please tell an administrator.`,
  },
});

const obstacleMessages = defineMessages({
  vi: {
    notOpen: (day: string) => `Đợt xét này chưa mở; nhận hồ sơ từ ${day}.`,
    closed: (day: string) =>
      `Đợt xét này đã hết hạn nhận hồ sơ ngày ${day}. Hãy chọn đợt khác, hoặc chờ đợt này được gia hạn.`,
    campaign: "Phong trào thi đua của đợt này không còn hiệu lực, nên không đề nghị khen thưởng được.",
    campaignSince: (day: string) =>
      `Phong trào thi đua của đợt này đã hết hiệu lực ngày ${day}, nên không đề nghị khen thưởng được.`,
    notOffered: "Đợt xét này không xét hình thức khen thưởng đã chọn.",
    or: " hoặc ",
    grantedByOthers: (award: string, grantor: string, basis: string) =>
      `Danh hiệu “${award}” do ${grantor} xét tặng${basis && `, theo ${basis}`}; đơn vị không cần gửi hồ sơ lên Liên minh.`,
    notForCollective: "Hình thức này chỉ dành cho cá nhân. Hãy chọn “Một cá nhân”.",
    notForIndividual: "Hình thức này chỉ dành cho tập thể. Hãy chọn tập thể.",
    grantedBefore: (year: number) =>
      `Người này đã được tặng năm ${year}; Kỷ niệm chương chỉ tặng một lần. Nếu là người khác cùng tên, hãy ghi rõ là người khác khi lập đề nghị.`,
    yearsMissing: (award: string, years: string) =>
      `Danh hiệu này cần ba năm liền là ${award}; Liên minh chưa ghi nhận danh hiệu đó năm ${years}. Nếu người này đã được tặng, xin khai báo ở trang “Khen thưởng trước đây” và làm tiếp sau khi được xác nhận.`,
    meritPutForward: (award: string) =>
      `Trong đợt này đã có đề nghị ${award} cho cùng đối tượng; mỗi thành tích chỉ được tặng một bằng khen. Muốn đổi hình thức, hãy rút đề nghị kia trước; nếu đã được tặng thì bằng khen đó phải được thu hồi.`,
    ended: (day: string) =>
      `Theo danh bạ, đơn vị này chỉ hoạt động đến ${day}, nên không đề nghị khen thưởng được nữa. Nếu có đơn vị kế thừa, hãy lập đề nghị thay mặt đơn vị đó. Nếu danh bạ ghi sai, hãy báo Liên minh hợp tác xã tỉnh hoặc người quản trị. Hồ sơ đã lập được giữ nguyên.`,
    unconfirmed: (province: string) =>
      `Liên minh hợp tác xã ${province} chưa xác nhận hợp tác xã của ông/bà. Hồ sơ được giữ nguyên; khi có trả lời, ông/bà nhận được thư và nộp được ngay.`,
    factsUnconfirmed: (facts: string) =>
      `Chưa được xác nhận: ${facts}. Người lập hồ sơ xem cách xác nhận ở cuối trang hồ sơ; xác nhận đủ thì nộp được.`,
    notPledged: (year: number, until: string) =>
      `Đơn vị chưa ký giao ước thi đua năm ${year}, nên chưa được đề nghị xét tặng cờ và danh hiệu thi đua của năm. Đăng ký mất vài phút, hạn đến hết ${until}: mở “Hồ sơ của tôi” rồi bấm “Đăng ký thi đua”.`,
    notPledgedLate: (year: number) =>
      `Đơn vị được đăng ký thi đua năm ${year} muộn nhưng chưa ký giao ước. Mở “Hồ sơ của tôi” rồi bấm “Đăng ký thi đua”; ký xong thì đề nghị được ngay.`,
    neverPledged: (year: number, until: string) =>
      `Đơn vị không ký giao ước thi đua năm ${year}, và hạn đăng ký đã hết ngày ${until}, nên không được đề nghị xét tặng cờ và danh hiệu thi đua của năm. Nếu có lý do chính đáng, xin gọi số điện thoại ở cuối trang để được đăng ký muộn. Bằng khen, Kỷ niệm chương vẫn đề nghị được.`,
    awardVoided: (line: string) =>
      `“${line}” đã bị từ chối, rút hoặc đính chính. Hãy bỏ dòng này ở phần “Tên và khen thưởng đã có” của nội dung đề nghị, chọn dòng đã đính chính nếu có, rồi nộp.`,
    awardRevoked: (line: string, decision: string) =>
      `“${line}” đã bị thu hồi theo Quyết định số ${decision}. Hãy bỏ dòng này ở phần “Tên và khen thưởng đã có” của nội dung đề nghị, rồi nộp.`,
    unitRefused:
      "Đơn đăng ký hợp tác xã của ông/bà chưa được chấp nhận. Hãy xem lý do ở trang “Hồ sơ của tôi”, sửa thông tin rồi gửi lại đơn. Hồ sơ được giữ nguyên.",
  },
  en: {
    notOpen: (day: string) => `This season is not open yet; it accepts nominations from ${day}.`,
    closed: (day: string) => `This season closed on ${day}. Choose another, or wait until it is extended.`,
    campaign: "This season’s campaign is not in force, so no one can be nominated.",
    campaignSince: (day: string) => `This season’s campaign ended on ${day}, so no one can be nominated.`,
    notOffered: "This season does not consider the chosen award.",
    or: " or ",
    grantedByOthers: (award: string, grantor: string, basis: string) =>
      `The title “${award}” is granted by ${grantor}${basis && `, under ${basis}`}; no dossier goes to the Alliance.`,
    notForCollective: "This award is for individuals only. Choose “One person”.",
    notForIndividual: "This award is for collectives only. Choose a collective.",
    grantedBefore: (year: number) =>
      `This person received it in ${year}; the medal is granted only once. If this is someone else with the same name, say so when you start the nomination.`,
    yearsMissing: (award: string, years: string) =>
      `This title requires three consecutive years as ${award}; ${years} ${years.includes(",") ? "are" : "is"} not on record. If it was granted, enter it on the page “Earlier awards” and continue once it is confirmed.`,
    meritPutForward: (award: string) =>
      `This nominee has already been nominated for ${award} this season, and one achievement earns only one certificate. To change the award, withdraw the other nomination first or, if it was granted, have it revoked.`,
    ended: (day: string) =>
      `According to the registry, this unit existed until ${day}, so it can no longer nominate. If another unit took its place, nominate on behalf of that one. If the registry is wrong, tell your provincial cooperative alliance or an administrator. Existing dossiers are kept.`,
    unconfirmed: (province: string) =>
      `The cooperative alliance of ${province} has not confirmed your cooperative yet. Your dossier is saved; you will get an email as soon as you can submit it.`,
    factsUnconfirmed: (facts: string) =>
      `Not confirmed yet: ${facts}. The end of the nomination’s page says how; once everything is confirmed, it can be submitted.`,
    notPledged: (year: number, until: string) =>
      `Your unit has not signed the pledge for ${year}, so it cannot nominate for the flag or a title of the year yet. Registering takes a few minutes and is open until the end of ${until}: open “My nominations” and press “Register”.`,
    notPledgedLate: (year: number) =>
      `Your unit may register late for ${year} and has not signed the pledge. Open “My nominations” and press “Register”; then you can nominate at once.`,
    neverPledged: (year: number, until: string) =>
      `Your unit did not sign the pledge for ${year}, and registration ended on ${until}, so it cannot nominate for the flag or a title of the year. If there is a good reason, call the number at the end of this page to be admitted late. Certificates of merit and the medal are open to you.`,
    awardVoided: (line) =>
      `“${line}” was refused, withdrawn or corrected. Please remove this line from the earlier awards, choose the corrected one if there is one, then submit.`,
    awardRevoked: (line, decision) =>
      `“${line}” was revoked by decision ${decision}. Please remove this line from the earlier awards, then submit.`,
    unitRefused:
      "The request to list your cooperative was not accepted. See the reason under “My nominations”, correct the request and send it again. Your dossier is kept.",
  },
});

/** Formats why a nomination is blocked, and what the user can do instead. */
export function formatObstacle(obstacle: NominationObstacle, language: Language): string {
  const sentences = obstacleMessages[language];
  switch (obstacle.kind) {
    case "season-not-open":
      return sentences.notOpen(formatShortDate(obstacle.opens));
    case "season-closed":
      return sentences.closed(formatShortDate(obstacle.closes));
    case "campaign-not-in-force":
      return obstacle.until === undefined
        ? sentences.campaign
        : sentences.campaignSince(formatShortDate(obstacle.until));
    case "award-not-offered":
      return sentences.notOffered;
    case "granted-by-others":
      return sentences.grantedByOthers(
        getAward(obstacle.award).name[language],
        obstacle.competences.map(({ grantor }) => grantors[grantor][language]).join(sentences.or),
        [...new Set(obstacle.competences.flatMap(({ citation }) => citation?.[language] ?? []))].join("; "),
      );
    case "award-not-for-kind":
      return obstacle.nominee === "collective" ? sentences.notForCollective : sentences.notForIndividual;
    case "granted-before":
      return sentences.grantedBefore(obstacle.year);
    case "years-missing":
      return sentences.yearsMissing(awardTitle(obstacle.award, language), obstacle.years.join(", "));
    case "award-voided":
      return sentences.awardVoided(obstacle.line);
    case "award-revoked":
      return sentences.awardRevoked(obstacle.line, obstacle.decision);
    case "duplicate":
      return warningMessages[language].scopes[obstacle.scope];
    case "merit-put-forward":
      return sentences.meritPutForward(getAward(obstacle.award).name[language]);
    case "unit-ended":
      return sentences.ended(formatShortDate(obstacle.until));
    case "not-pledged": {
      const { year, until } = obstacle.year;
      if (obstacle.state === "late") return sentences.notPledgedLate(year);
      return sentences[obstacle.state === "open" ? "notPledged" : "neverPledged"](year, formatShortDate(until));
    }
    case "facts-unconfirmed":
      return sentences.factsUnconfirmed(obstacle.facts.map((name) => writingMessages[language].facts[name]).join(", "));
    case "unit-unconfirmed":
      return obstacle.refused ? sentences.unitRefused : sentences.unconfirmed(obstacle.province);
  }
}
