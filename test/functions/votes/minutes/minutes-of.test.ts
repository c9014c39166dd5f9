import { describe, expect, it } from "vitest";
import { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { anId } from "#test/support/a-session.ts";
import { clusterSession, clusterMinutes, councilMinutes, tiedMinutes } from "#test/support/sample-minutes.ts";

describe("the minutes of a cluster", () => {
  const minutes = clusterMinutes();

  it("cite the regulations in force on the day of the session", () => {
    expect(minutes.bases.map((basis) => /\d+\/[^ ]+/u.exec(basis)?.[0] ?? basis)).toEqual([
      "Căn cứ Luật Thi đua, khen thưởng ngày 26 tháng 11 năm 2003",
      "91/2017/NĐ-CP",
      "429/QĐ-LMHTXVN",
      "172/LMHTXVN-TCCB",
    ]);
  });

  it("do not cite the division of 2021 after the provinces merged", () => {
    const { bases } = tiedMinutes({
      opensAt: "2026-12-10T01:00:00.000Z",
      closesAt: "2026-12-16T10:00:00.000Z",
    });
    expect(bases.join()).toContain("152/2025");
    expect(bases.join()).not.toContain("172/LMHTXVN");
  });

  it("give the actual closing time, not the scheduled one", () => {
    expect(minutes.opening[0]).toBe(
      "Thời gian: mở phiên lúc 08 giờ 00, ngày 10 tháng 10 năm 2022; đóng phiên lúc 10 giờ 20, ngày 14 tháng 10 năm 2022.",
    );
    expect(minutes.date).toBe("2022-10-14");
  });

  it("show the required votes and the quorum, and print no unconfirmed threshold", () => {
    const text = [...minutes.threshold, ...minutes.rounds.flatMap(({ turnout }) => turnout)]
      .join(" ")
      .replaceAll("\u00a0", " ");
    expect(text).not.toMatch(/80%|Nghị định|đối chiếu/u);
    expect(text).toContain("xét trên 04 thành viên: cần 04 phiếu đồng ý.");
    expect(text).toContain(
      "Có 05/05 thành viên có quyền bỏ phiếu đã bỏ phiếu; yêu cầu ít nhất 04 thành viên: đủ điều kiện",
    );
  });

  it("rank passing nominees by votes, then score, and note unanimous votes", () => {
    expect(minutes.rounds[0]?.lists[0]?.nominees.flatMap(({ rank, score }) => (rank ? [[rank, score]] : []))).toEqual([
      [1, 96],
      [2, 94],
      [3, 91],
    ]);
    expect(minutes.unanimous).toContain("đối với đối tượng số 01–03. ");
  });

  it("leave the secretary's name blank when none was entered", () => {
    expect(minutes.signatures.map(({ name }) => name)).toEqual(["(ký, ghi rõ họ tên)", "Lê Thị Thúy Lượng"]);
    expect(minutes.coSigners?.map(({ unit }) => unit)).toEqual(
      ["Đắk Lắk", "Đắk Nông", "Kon Tum", "Lâm Đồng"].map((name) => `Liên minh HTX tỉnh ${name}`),
    );
  });
});

it("give the figures when the share of women broke a tie", () => {
  const times = { opensAt: "2025-07-10T01:00:00.000Z", closesAt: "2025-07-16T10:00:00.000Z" };
  const { candidates } = clusterSession();
  const workerCounts = [undefined, undefined, { all: 40, women: 31 }, { all: 12, women: 6 }];
  const minutes = tiedMinutes({
    ...times,
    candidates: candidates.map((candidate, index) => ({
      ...candidate,
      ...(workerCounts[index] && { workers: workerCounts[index] }),
    })),
  });
  const [first] = minutes.rounds;
  expect(first?.lists[0]?.nominees.map(({ outcome }) => outcome)).toEqual([
    "Được chọn",
    "Được chọn",
    "Được chọn, theo tỷ lệ nữ",
    "Xếp sau, theo tỷ lệ nữ",
  ]);
  expect(first?.ranking).toContain(
    "từ 70% là nữ, theo Điều 4 Nghị định số 152/2025/NĐ-CP: HTX đan len Quý Anh (31/40 người là nữ); HTX Công bằng Thuận An (6/12 người là nữ).",
  );
});

describe("the minutes of a tie", () => {
  const minutes = tiedMinutes();

  it("report each round's outcome without anticipating later rounds", () => {
    expect(
      minutes.rounds.map(({ title, lists }) => [
        title,
        lists.flatMap(({ nominees }) => nominees.map(({ outcome }) => outcome)),
      ]),
    ).toEqual([
      ["Vòng 1", ["Được chọn", "Được chọn", "Vào vòng hai", "Vào vòng hai"]],
      ["Vòng 2", ["Vẫn ngang nhau", "Vẫn ngang nhau"]],
    ]);
  });

  it("record the substitute chair's choice, time and reason, but only a member signs", () => {
    expect(minutes.chairDecision).toEqual([
      "Sau vòng cuối, các đối tượng sau vẫn bằng nhau ở vị trí cuối cùng, còn 01 chỗ: HTX đan len Quý Anh; HTX Công bằng Thuận An.",
      "Phan Văn Chủ Tịch, được mời quyết định thay chủ tọa, quyết định lúc 09 giờ 15, ngày 20 tháng 10 năm 2022, chọn: HTX Công bằng Thuận An.",
      expect.stringMatching(/^Lý do: Phong trào bền vững hơn.*lần nào\.$/u),
    ]);
    expect(minutes.signatures[1]?.name).toBe("Lê Thị Thúy Lượng");
    expect(JSON.stringify([minutes.signatures, minutes.coSigners])).not.toContain("Phan Văn Chủ Tịch");
    expect(minutes.date).toBe("2022-10-20");
  });

  it("include the agenda and any extension, but not the note to the members", () => {
    expect(minutes.agenda).toHaveLength(3);
    expect(JSON.stringify(minutes)).not.toContain("đọc kỹ hồ sơ");
    expect(minutes.opening).toContain(
      "Gia hạn: từ 17 giờ 00, ngày 15 tháng 10 năm 2022 sang 17 giờ 00, ngày 16 tháng 10 năm 2022; người gia hạn: Lê Thị Thúy Lượng.",
    );
  });

  it("list deferred nominees and earlier cancelled sessions, with reasons", () => {
    const nominees = [{ nominationId: anId("n", 9), name: "HTX Ia Mơ Nông" }];
    const { opening } = tiedMinutes({
      keptBack: { reason: "Đơn vị xin hoãn.", nominees },
      cancelledBefore: [
        {
          title: "Phiên đầu",
          by: "voter-2",
          at: "2022-10-09T02:00:00.000Z",
          reason: "Thiếu một đề nghị.",
          cast: 3,
        },
      ],
    });
    expect(opening).toContain("Để lại phiên sau: HTX Ia Mơ Nông. Lý do: Đơn vị xin hoãn.");
    expect(opening).toContain(
      "Phiên trước “Phiên đầu” đã bị hủy lúc 09 giờ 00, ngày 09 tháng 10 năm 2022, khi trong hòm có 03 phiếu chưa mở; người hủy: Lê Thị Thúy Lượng; lý do: Thiếu một đề nghị.",
    );
  });

  it("include the chair's choice in the final result", () => {
    expect(minutes.result[0]).toMatch(
      /cho 03 tập thể: [^;]+; [^;]+; HTX Công bằng Thuận An \(số thứ tự 01, 02, 04 trong bảng kết quả\)\.$/u,
    );
    expect(minutes.result[1]).toBe("Không được chọn: 01 tập thể có số thứ tự 03 trong bảng kết quả.");
    expect(minutes.rounds[1]?.lists[0]?.nominees).toMatchObject([
      { row: 3, name: "HTX đan len Quý Anh" },
      { row: 4, name: "HTX Công bằng Thuận An" },
    ]);
  });
});

describe("the minutes of a council", () => {
  const minutes = councilMinutes(15, 6);

  it("summarise attendance and name the deputy and the person who entered a written opinion", () => {
    expect(minutes.attendance[1]).toBe(
      "Số thành viên bỏ phiếu kín: 11; gửi ý kiến bằng văn bản: 02; có người thay bỏ phiếu: 01; vắng mặt: 01.",
    );
    expect(minutes.members).toContainEqual(
      expect.objectContaining({ presence: "written", enteredBy: "Đỗ Thị Ghi Chép" }),
    );
    expect(minutes.members.find(({ presence }) => presence === "deputy")).toMatchObject({
      deputy: expect.stringMatching(/^Lê Thị Thay, Phó/u),
    });
  });

  it("list each award separately with its own threshold", () => {
    expect(minutes.rounds[0]?.lists.map(({ award, nominees }) => [award, nominees.length])).toEqual([
      ["Bằng khen của Ban Chấp hành Liên minh Hợp tác xã Việt Nam", 3],
      ["Chiến sỹ thi đua ngành", 3],
    ]);
    expect(minutes.threshold[0]).toMatch(/Việt Nam: xét trên 14 thành viên: cần 08 phiếu đồng ý;/u);
    expect(JSON.stringify(minutes)).not.toMatch(/[×≥]/u);
    expect(minutes.threshold[1]).toContain("từ 90% tổng số thành viên trở lên, theo khoản");
  });

  it("give the reasons for returned nominees anonymously, once each", () => {
    const { row } = minutes.rounds[0].lists
      .flatMap(({ nominees }) => nominees)
      .find(({ name }) => name.endsWith("tổng hợp số 6"));
    expect(minutes.returned).toEqual([{ name: `Đối tượng số 0${row}`, reasons: expect.any(Array) }]);
    expect(JSON.stringify(minutes.returned)).not.toMatch(/voter-|Nguyễn|Trần/u);
  });

  it("fit the schema and are deterministic with sixty nominees and thirty members", () => {
    expect(MinutesDocument.safeParse(councilMinutes(30, 60)).error).toBeUndefined();
    expect(councilMinutes(30, 60)).toEqual(councilMinutes(30, 60));
  });
});

it.each([12, 400])("name every winner among %i nominees in the conclusion, and nobody else", (nominees) => {
  const { rounds, result } = councilMinutes(15, nominees);
  const rows = rounds[0]!.lists.flatMap((list) => list.nominees);
  const named = result.flatMap((line) => {
    const names = /^\d+\. (.*) \(số thứ tự \d+\)/u.exec(line)?.[1] ?? /: (.*) \(số thứ tự/u.exec(line)?.[1];
    return names?.split("; ") ?? [];
  });
  const winners = rows.filter(({ outcome }) => outcome === "Được chọn").map(({ name }) => name);
  expect(winners.length).toBeGreaterThanOrEqual(nominees / 2);
  expect(named).toEqual(winners);
  expect(MinutesDocument.shape.result.safeParse(result).error).toBeUndefined();
});

it("name each nominee once before the conclusion, and number the rows through all awards", () => {
  for (const minutes of [clusterMinutes(), councilMinutes(15, 60)]) {
    const { rounds, members, result: _conclusion, ...text } = minutes;
    const { lists, ...round } = rounds[0]!;
    const nominees = lists.flatMap((list) => list.nominees);
    expect(nominees.map(({ row }) => row)).toEqual(nominees.map((_, index) => index + 1));
    const rest = JSON.stringify([round, text, members]);
    // An alliance is also named as a member's unit.
    expect(nominees.filter(({ name }) => name.startsWith("HTX") && rest.includes(name))).toEqual([]);
  }
});
