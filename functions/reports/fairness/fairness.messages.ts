import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { notChosen } from "#functions/platform/messages/not-chosen.messages.ts";
import { agreeWith, withCount } from "#schemas/values/plural.ts";

type Part = { readonly count: number; readonly of: number };

export const fairnessMessages = defineMessages({
  vi: {
    title: "Báo cáo công bằng",
    lead: "Khen thưởng có luân phiên không, phiếu bầu có theo điểm thẩm định không, ai chưa từng được chọn. Báo cáo chỉ nêu số liệu, không đưa ra nhận xét.",
    over: (award: string, from: number, to: number) =>
      from === to ? `${award}, năm ${from}` : `${award}, ${from}–${to}`,
    findings: {
      title: "Kết quả chính",
      turns: ({ count, of }: Part) => `${count} trên ${of} cụm so được có khen thưởng đúng như theo lượt.`,
      latestSessions: "Chỉ tính các phiên mới nhất.",
      noneLeftOut: "Tỉnh nào cũng có khen thưởng hoặc có hồ sơ đang xét.",
    },
    method: "Các số liệu được tính thế nào",
    allAwards: "Tất cả danh hiệu",
    filter: {
      label: "Chọn giai đoạn và danh hiệu",
      from: "Từ năm",
      to: "Đến năm",
      award: "Danh hiệu",
    },
    shortened: {
      title: (years: number) => `Báo cáo xem nhiều nhất ${years} năm`,
      next: (from: number, to: number) =>
        `Các năm đã chọn nhiều hơn thế, nên báo cáo lấy những năm gần nhất: ${from}–${to}. Muốn xem các năm trước, xin chọn lại hai năm.`,
    },
    basis: (nominated: number, awards: number, day: string) =>
      `${nominated} hồ sơ đã nộp và ${awards} khen thưởng đã ghi trong giai đoạn này. Báo cáo đếm các lần được chọn, nên tính cả khen thưởng sau đó bị thu hồi. Tên tỉnh, thành phố lấy theo ngày ${day}; tỉnh đã sáp nhập được tính vào tỉnh mới.`,
    nothing: {
      title: "Giai đoạn này chưa có số liệu",
      next: "Chưa có hồ sơ nào được nộp và chưa ghi khen thưởng nào cho lựa chọn này. Xin chọn năm khác hoặc danh hiệu khác.",
    },
    withoutProvince: (count: number) =>
      `${count} khen thưởng thuộc đơn vị không gắn với tỉnh nào (cơ quan, đơn vị trực thuộc) nên không có trong bảng theo tỉnh.`,
    download: "Tải bảng tính (.xlsx)",
    other: "Kết quả khen thưởng sáu tháng và cả năm",
    sheetFile: (from: number, to: number) => `bao-cao-cong-bang-${from}-${to}.xlsx`,
    province: "Tỉnh, thành phố",
    joined: (names: string) => `gồm cả ${names}`,
    all: "Cộng",
    partOf: ({ count, of }: Part) => `${count} trên ${of}`,
    percent: (percent: number) => `${percent} %`,
    unknown: "chưa có số liệu",
    rotation: {
      title: "Luân phiên",
      lead: "Mỗi ô là số khen thưởng mà các tập thể, cá nhân của một tỉnh nhận trong một năm.",
      noCluster: "Các tỉnh ngoài những cụm có trong danh bạ",
      nothingHere: "Cụm này chưa có khen thưởng nào trong giai đoạn.",
      scroll: (name: string) => `Bảng luân phiên: ${name}`,
      caption: (name: string) => `Số khen thưởng theo tỉnh và năm: ${name}`,
      rested: ({ count, of }: Part, years: number) =>
        of === 0
          ? `Chưa so được với các năm trước, vì ${years} năm trước đó chưa ghi khen thưởng nào.`
          : `${count} trên ${of} khen thưởng về tỉnh không có khen thưởng nào trong ${years} năm trước đó.`,
      run: (years: number, names: string) =>
        years <= 1 ? "Không tỉnh nào được hai năm liền." : `Dài nhất là ${years} năm liền: ${names}.`,
      turns: (strict: boolean | undefined, { count, of }: Part) => {
        if (strict === undefined) return "Chưa đủ năm để nói có theo lượt hay không.";
        return strict
          ? `Đúng như theo lượt: trong ${of} năm so được, không tỉnh nào được lần nữa khi còn tỉnh chưa được. Nên đối chiếu với điểm thẩm định.`
          : `Không theo lượt chặt chẽ: ${count} trên ${of} năm so được là giữ lượt.`;
      },
      how: (restYears: number, minimum: number) =>
        `Cách tính: một khen thưởng chỉ được so khi trong ${restYears} năm trước đó cả cụm có ít nhất một khen thưởng đã ghi. Một năm giữ lượt khi không tỉnh nào được lần nữa trong lúc còn tỉnh khác chưa được; cần ít nhất ${minimum} năm có khen thưởng.`,
      measure: "Chỉ số",
      figure: "Kết quả",
    },
    votes: {
      title: "Phiếu và điểm thẩm định",
      lead: "Mỗi phiên đã công bố xếp hạng hai lần: theo phiếu và theo điểm thẩm định mà người bỏ phiếu đã thấy. Phiên lệch nhiều nhất đứng trước.",
      over: (body: string, day: string) => `${body}, đóng ngày ${day}`,
      pairs: (all: number, opposite: number, level: number) =>
        all === 0
          ? "Mọi đối tượng có cùng điểm, nên không có cặp nào để so."
          : `Trong ${all} cặp có điểm khác nhau, ${opposite} cặp người điểm thấp hơn lại xếp trên theo phiếu, ${level} cặp ngang nhau.`,
      agree: "Thứ hạng theo phiếu và theo điểm giống nhau ở mọi đối tượng.",
      nominee: "Đối tượng",
      score: "Điểm",
      byScore: "Hạng theo điểm",
      byVotes: "Hạng theo phiếu",
      gap: "Lệch",
      chart: "Hai hạng trên một trục",
      chartName: (score: number, votes: number, of: number) =>
        `Hạng ${score} theo điểm, hạng ${votes} theo phiếu, trong ${of}`,
      key: "Vòng tròn rỗng là hạng theo điểm, chấm đặc là hạng theo phiếu; hạng nhất ở bên trái.",
      chosen: "được chọn",
      notChosen: notChosen.vi.inSentence,
      outcome: "Kết quả",
      more: (left: number) => `Còn ${left} đối tượng lệch ít hơn, có đủ trong bảng tính.`,
      unread: "Các phiên cũ hơn không nằm trong bảng này. Xin chọn giai đoạn sớm hơn để xem.",
      how: (minimum: number) =>
        `Cách tính: lấy vòng một; cụm xếp theo ít phiếu không tán thành, Hội đồng và các phiên cũ theo tỷ lệ đồng ý; người bằng nhau cùng hạng; thành viên không được bỏ phiếu cho một đối tượng thì không tính vào đối tượng ấy. Báo cáo không nêu số phiếu, và bỏ qua đối tượng có ít hơn ${minimum} phiếu trả lời.`,
      session: "Phiên",
      body: "Nơi bỏ phiếu",
      closed: "Ngày đóng",
      award: "Danh hiệu",
    },
    shares: {
      title: "Lần đầu và hợp tác xã",
      lead: "So giữa những hồ sơ đã nộp và những hồ sơ đã có quyết định khen thưởng.",
      measure: "Tỷ lệ",
      nominated: "Trong hồ sơ đã nộp",
      chosen: "Trong hồ sơ được khen",
      firstTime: "Lần đầu được đề nghị",
      cooperative: "Hợp tác xã",
      figure: "Số hồ sơ",
      percent: "Phần trăm",
      chart: "Biểu đồ",
      firstTimeMeans: (years: number) =>
        `Lần đầu: trong ${years} năm trước năm xét, chưa ghi khen thưởng nào cho đối tượng ấy dưới bất cứ tên cũ nào.`,
      cooperativeMeans: "Hợp tác xã: hợp tác xã, liên hiệp hợp tác xã, quỹ tín dụng nhân dân và người làm việc ở đó.",
      compared: (more: boolean | undefined, part: Part, percent: number) => {
        if (more === undefined) return `Chưa có hồ sơ nào được khen để so với mức trên ${percent} %.`;
        return more
          ? `${part.count} trên ${part.of} khen thưởng là của hợp tác xã: trên ${percent} %, mức đã công bố cho mọi danh hiệu.`
          : `${part.count} trên ${part.of} khen thưởng là của hợp tác xã: chưa trên ${percent} %, mức đã công bố cho mọi danh hiệu.`;
      },
      source: (source: string, quoted: string) => `Nguồn của mức so sánh: ${source}: “${quoted}”.`,
      sourceAll: "Mức ấy nói về mọi danh hiệu cộng lại; xem với lựa chọn “Tất cả danh hiệu”.",
      mark: (percent: number) => `Vạch đứng là mức ${percent} %.`,
    },
    provinces: {
      title: "Nơi chưa được chọn",
      lead: "Tỉnh có hồ sơ đã xét xong mà chưa có khen thưởng nào, và tỉnh không nộp hồ sơ nào.",
      neverChosen: (count: number) => `${count} tỉnh có hồ sơ đã xét xong nhưng chưa được khen`,
      neverNominated: (count: number) => `${count} tỉnh không nộp hồ sơ nào và không có khen thưởng`,
      others: "Các tỉnh khác",
      nominated: "Hồ sơ đã nộp",
      ended: "Đã xét xong",
      won: "Khen thưởng đã ghi",
      chart: "Biểu đồ",
      key: "Thanh trên là hồ sơ đã nộp, thanh dưới là khen thưởng đã ghi.",
      how: "Cách tính: hồ sơ chưa xét xong không bị coi là không được chọn. Khen thưởng đã ghi gồm cả những năm trước khi dùng hệ thống, nếu đã nhập; vì thế có thể nhiều hơn số hồ sơ.",
    },
    granted: {
      title: "Số liệu đã in của những năm này",
      lead: (source: string) => `${source}. Nguồn chỉ có con số, không có tên, nên không tính được vào các bảng trên.`,
      award: "Danh hiệu",
      collectives: "Tập thể",
      individuals: "Cá nhân",
    },
    sheets: {
      summary: "Tóm tắt",
      rotation: "Luân phiên",
      votes: "Phiếu và điểm",
      shares: "Tỷ lệ",
      provinces: "Tỉnh, thành phố",
      cluster: "Cụm thi đua",
      group: "Nhóm",
      groups: {
        neverChosen: "Chưa được khen",
        neverNominated: "Không nộp hồ sơ",
        others: "Khác",
      },
      madeOn: (day: string) => `Lập ngày ${day} từ dữ liệu của hệ thống.`,
    },
  },
  en: {
    title: "Fairness report",
    lead: "Shows whether awards rotate, whether votes follow the appraised scores, and which provinces were never chosen. The report gives figures only; interpretation is up to the reader.",
    over: (award, from, to) => (from === to ? `${award}, ${from}` : `${award}, ${from}–${to}`),
    findings: {
      title: "Main findings",
      turns: ({ count, of }) => `Awards went strictly in turn in ${count} of ${withCount(of, "comparable cluster")}.`,
      latestSessions: "Only the latest sessions are counted.",
      noneLeftOut: "Every province has an award or an open dossier.",
    },
    method: "How the figures are worked out",
    allAwards: "All awards",
    filter: { label: "Choose years and award", from: "From year", to: "To year", award: "Award" },
    shortened: {
      title: (years) => `A report spans ${withCount(years, "year")} at most`,
      next: (from, to) =>
        `More were chosen, so the latest of them are shown: ${from}–${to}. Choose other years to see earlier ones.`,
    },
    basis: (nominated, awards, day) =>
      `${withCount(nominated, "dossier")} submitted and ${withCount(awards, "award")} on record in these years. The report counts choices, so it includes awards that were later revoked. Provinces are as of ${day}; a merged province counts towards its successor.`,
    nothing: {
      title: "There is nothing to count in these years",
      next: "No dossiers were submitted and no awards are on record for this selection. Choose other years or another award.",
    },
    withoutProvince: (count) =>
      `${withCount(count, "award")} went to units that belong to no province, and are in no table by province.`,
    download: "Download the sheet (.xlsx)",
    other: "Half-year and annual results",
    sheetFile: (from, to) => `fairness-report-${from}-${to}.xlsx`,
    province: "Province",
    joined: (names) => `with ${names}`,
    all: "Total",
    partOf: ({ count, of }) => `${count} of ${of}`,
    percent: (percent) => `${percent}%`,
    unknown: "no figures yet",
    rotation: {
      title: "Rotation",
      lead: "Each cell is the number of awards that a province’s units and individuals received in a year.",
      noCluster: "Provinces outside the clusters of the registry",
      nothingHere: "This cluster has no award in these years.",
      scroll: (name) => `Rotation table: ${name}`,
      caption: (name) => `Awards by province and year: ${name}`,
      rested: ({ count, of }, years) =>
        of === 0
          ? `Nothing to compare with yet: no award is on record in the ${withCount(years, "year")} before.`
          : `${count} of ${withCount(of, "award")} went to a province without any in the ${withCount(years, "year")} before.`,
      run: (years, names) =>
        years <= 1
          ? "No province had one two years running."
          : `The longest run is ${withCount(years, "year")}: ${names}.`,
      turns: (strict, { count, of }) => {
        if (strict === undefined) return "Too few years to say whether turns were taken.";
        return strict
          ? `Consistent with strict turns: in ${withCount(of, "comparable year")}, no province got a second award while others had none. Compare with the appraised scores.`
          : `No strict turns: ${count} of ${withCount(of, "comparable year")} ${agreeWith(count, "follows", "follow")} them.`;
      },
      how: (restYears, minimum) =>
        `How it is counted: an award is compared only when the cluster has one on record in the previous ${withCount(restYears, "year")}. A year follows turns when no province gets a second award while others have none; at least ${withCount(minimum, "year")} with awards are needed.`,
      measure: "Measure",
      figure: "Finding",
    },
    votes: {
      title: "Votes and appraised scores",
      lead: "Every announced session is ranked twice: by the votes and by the appraised score that voters saw. The session that differs most comes first.",
      over: (body, day) => `${body}, closed on ${day}`,
      pairs: (all, opposite, level) =>
        all === 0
          ? "All have the same score, so there is no pair to compare."
          : `Of ${withCount(all, "pair")} with different scores, the lower score ranked higher by votes in ${opposite} and equal in ${level}.`,
      agree: "The place by votes and the place by score are the same for everyone.",
      nominee: "Nominee",
      score: "Score",
      byScore: "Place by score",
      byVotes: "Place by votes",
      gap: "Difference",
      chart: "Both places on one line",
      chartName: (score, votes, of) => `Place ${score} by score, place ${votes} by votes, of ${of}`,
      key: "The ring is the place by score, the dot the place by votes; the first place is on the left.",
      chosen: "chosen",
      notChosen: notChosen.en.inSentence,
      outcome: "Outcome",
      more: (left) =>
        `${withCount(left, "more nominee has", "more nominees have")} smaller differences; the spreadsheet lists all of them.`,
      unread: "Older sessions are not in this table. Choose earlier years to see them.",
      how: (minimum) =>
        `How it is counted: only the first round is used; a cluster ranks by the fewest ballots that do not agree, the council and older sessions by the share in favour; ties share a place; a member who may not vote on a nominee does not count for that nominee. Vote counts are not shown, and a nominee with fewer than ${withCount(minimum, "answer")} is left out.`,
      session: "Session",
      body: "Who voted",
      closed: "Closed",
      award: "Award",
    },
    shares: {
      title: "First time, and cooperatives",
      lead: "Submitted dossiers, compared with those that received an award.",
      measure: "Share",
      nominated: "Of dossiers submitted",
      chosen: "Of dossiers honoured",
      firstTime: "Nominated for the first time",
      cooperative: "Cooperatives",
      figure: "Dossiers",
      percent: "Percent",
      chart: "Chart",
      firstTimeMeans: (years) =>
        `First time: nothing on record for the nominee, under any earlier name, in the ${withCount(years, "year")} before.`,
      cooperativeMeans: "Cooperatives: cooperatives, their unions, people’s credit funds, and their staff.",
      compared: (more, part, percent) => {
        if (more === undefined)
          return `No dossier was honoured yet that could be compared with the share of over ${percent}%.`;
        return more
          ? `${part.count} of ${withCount(part.of, "award")} ${agreeWith(part.count, "is", "are")} of cooperatives: over ${percent}%, the published share for all awards.`
          : `${part.count} of ${withCount(part.of, "award")} ${agreeWith(part.count, "is", "are")} of cooperatives: not over ${percent}%, the published share for all awards.`;
      },
      source: (source, quoted) => `Where the share comes from: ${source}: “${quoted}”.`,
      sourceAll: "That figure covers all awards together; choose “All awards” to compare.",
      mark: (percent) => `The vertical line is at ${percent}%.`,
    },
    provinces: {
      title: "Never chosen",
      lead: "Provinces whose dossiers ended without an award, and those that submitted none.",
      neverChosen: (count) => `${withCount(count, "province")} had dossiers, and no award`,
      neverNominated: (count) => `${withCount(count, "province")} submitted nothing and won no award`,
      others: "The other provinces",
      nominated: "Submitted",
      ended: "Ended",
      won: "Awards on record",
      chart: "Chart",
      key: "The upper bar shows dossiers submitted, the lower one awards on record.",
      how: "How it is counted: a dossier still in progress does not count as never chosen. Awards on record include any entered for years before this system, so they may outnumber the dossiers.",
    },
    granted: {
      title: "Published figures for these years",
      lead: (source) => `${source}. It has figures and no names, so the tables above cannot count them.`,
      award: "Award",
      collectives: "Collectives",
      individuals: "Individuals",
    },
    sheets: {
      summary: "Summary",
      rotation: "Rotation",
      votes: "Votes and scores",
      shares: "Shares",
      provinces: "Provinces",
      cluster: "Cluster",
      group: "Group",
      groups: {
        neverChosen: "Never chosen",
        neverNominated: "Submitted nothing",
        others: "Other",
      },
      madeOn: (day) => `Generated on ${day} from the system’s records.`,
    },
  },
});
