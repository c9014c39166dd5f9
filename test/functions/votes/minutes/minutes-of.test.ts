import { describe, expect, it } from "vitest";
import { MinutesPaper } from "../../../../schemas/papers/paper.ts";
import { anId } from "../../../support/a-session.ts";
import {
  clusterSession,
  clusterMinutes,
  councilMinutes,
  tiedMinutes,
} from "../../../support/sample-minutes.ts";

describe("the minutes of a cluster", () => {
  const paper = clusterMinutes();

  it("rest on the regulations of the day of the session", () => {
    expect(paper.bases.map((basis) => /\d+\/[^ ]+/u.exec(basis)?.[0] ?? basis)).toEqual([
      "Căn cứ Luật Thi đua, khen thưởng",
      "91/2017/NĐ-CP",
      "429/QĐ-LMHTXVN",
      "172/LMHTXVN-TCCB",
    ]);
  });

  it("close when the last ballot came, not when it might have come", () => {
    expect(paper.opening[0]).toBe(
      "Thời gian: mở phiên lúc 08 giờ 00, ngày 10 tháng 10 năm 2022; đóng phiên lúc 10 giờ 20, ngày 14 tháng 10 năm 2022.",
    );
    expect(paper.date).toBe("2022-10-14");
  });

  it("work the needed votes and the quorum out, and print no unconfirmed share", () => {
    const said = [...paper.threshold, ...paper.rounds.flatMap(({ turnout }) => turnout)]
      .join(" ")
      .replaceAll("\u00a0", " ");
    expect(said).not.toMatch(/80%|Nghị định|đối chiếu/u);
    expect(said).toContain("xét trên 4 thành viên: cần 4 phiếu đồng ý.");
    expect(said).toContain("cần ít nhất 4 (4 × 3 ≥ 5 × 2): đủ điều kiện");
  });

  it("rank who passed by votes, then by score, and say that some votes are known", () => {
    expect(paper.rounds[0]?.ranking?.rows.map(({ rank, score }) => [rank, score])).toEqual([
      [1, 96],
      [2, 94],
      [3, 91],
    ]);
    expect(paper.unanimous).toContain("HTX đan len Quý Anh");
    expect(paper.unanimous).not.toContain("Thuận An");
  });

  it("leave the secretary to be written where the chair opened the session", () => {
    expect(paper.signatures.map(({ name }) => name)).toEqual([
      "(ký, ghi rõ họ tên)",
      "Lê Thị Thúy Lượng",
    ]);
    expect(paper.coSigners?.map(({ unit }) => unit)).toEqual(
      ["Kon Tum", "Đắk Lắk", "Đắk Nông", "Lâm Đồng"].map((name) => `Liên minh HTX tỉnh ${name}`),
    );
  });
});

it("tell the numbers where the share of women parted nominees who were equal", () => {
  const times = { opensAt: "2025-07-10T01:00:00.000Z", closesAt: "2025-07-16T10:00:00.000Z" };
  const { candidates } = clusterSession();
  const counted = [undefined, undefined, { all: 40, women: 31 }, { all: 12, women: 6 }];
  const paper = tiedMinutes({
    ...times,
    candidates: candidates.map((one, at) => ({
      ...one,
      ...(counted[at] && { workers: counted[at] }),
    })),
  });
  const [first] = paper.rounds;
  expect(first?.lists[0]?.nominees.map(({ outcome }) => outcome)).toEqual([
    "Được chọn",
    "Được chọn",
    "Được chọn, theo tỷ lệ nữ",
    "Xếp sau, theo tỷ lệ nữ",
  ]);
  expect(first?.ranking?.lead).toContain(
    "từ 70% là nữ, theo Điều 4 Nghị định số 152/2025/NĐ-CP: HTX đan len Quý Anh (31/40 người là nữ); HTX Công bằng Thuận An (6/12 người là nữ).",
  );
});

describe("the minutes of a tie", () => {
  const paper = tiedMinutes();

  it("tell round by round what was counted, and nothing of the end in an earlier round", () => {
    expect(
      paper.rounds.map(({ title, lists }) => [
        title,
        lists.flatMap(({ nominees }) => nominees.map(({ outcome }) => outcome)),
      ]),
    ).toEqual([
      ["Vòng 1", ["Được chọn", "Được chọn", "Vào vòng hai", "Vào vòng hai"]],
      ["Vòng 2", ["Vẫn bằng phiếu", "Vẫn bằng phiếu"]],
    ]);
  });

  it("tell who decided it instead of the chair, when, for whom and why; that one signs", () => {
    expect(paper.chairDecision).toEqual([
      "Sau vòng cuối, các đối tượng sau vẫn bằng nhau ở vị trí cuối cùng, còn 01 chỗ: HTX đan len Quý Anh; HTX Công bằng Thuận An.",
      "Ông/bà Phan Văn Chủ Tịch, được mời quyết định thay chủ tọa, quyết định lúc 09 giờ 15, ngày 20 tháng 10 năm 2022, chọn: HTX Công bằng Thuận An.",
      expect.stringMatching(/^Lý do: Phong trào bền vững hơn.*lần nào\.$/u),
    ]);
    expect(paper.signatures[1]?.name).toBe("Phan Văn Chủ Tịch");
    expect(paper.coSigners?.map(({ name }) => name)).toContain("Lê Thị Thúy Lượng");
    expect(paper.date).toBe("2022-10-20");
  });

  it("tell the agenda, the note and that time was added", () => {
    expect(paper.agenda).toHaveLength(3);
    expect(paper.note).toHaveLength(1);
    expect(paper.opening).toContain(
      "Gia hạn: từ 17 giờ 00, ngày 15 tháng 10 năm 2022 sang 17 giờ 00, ngày 16 tháng 10 năm 2022; người gia hạn: Lê Thị Thúy Lượng.",
    );
  });

  it("tell who was left for a later session, and what was cancelled before, and why", () => {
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
      "Phiên trước “Phiên đầu” đã bị hủy lúc 09 giờ 00, ngày 09 tháng 10 năm 2022, khi trong hòm có 3 phiếu chưa mở; người hủy: Lê Thị Thúy Lượng; lý do: Thiếu một đề nghị.",
    );
  });

  it("conclude with the chair's choice among the chosen", () => {
    expect(paper.result[0]).toMatch(/cho 03 tập thể, cá nhân: .*; HTX Công bằng Thuận An/u);
    expect(paper.result[1]).toBe("Không được chọn: HTX đan len Quý Anh (Lâm Đồng).");
  });
});

describe("the minutes of a council", () => {
  const paper = councilMinutes(15, 6);

  it("count how members took part, and name deputy and typist", () => {
    expect(paper.attendance[1]).toBe(
      "Tham gia: bỏ phiếu qua đường dẫn riêng: 11; gửi ý kiến bằng văn bản: 2; có người thay bỏ phiếu: 1; vắng mặt: 1.",
    );
    expect(paper.members[2]).toMatchObject({ presence: "written", enteredBy: "Đỗ Thị Ghi Chép" });
    expect(paper.members[5]).toMatchObject({
      presence: "deputy",
      deputy: expect.stringMatching(/^Lê Thị Thay, Phó/u),
    });
  });

  it("count award by award, each by its own rule", () => {
    expect(paper.rounds[0]?.lists.map(({ award, nominees }) => [award, nominees.length])).toEqual([
      ["Bằng khen của Ban Chấp hành Liên minh Hợp tác xã Việt Nam", 3],
      ["Chiến sỹ thi đua ngành", 3],
    ]);
    expect(paper.threshold[0]).toMatch(/Việt Nam: xét trên 14 thành viên: cần 8 phiếu đồng ý;/u);
    expect(paper.threshold[1]).toContain("từ 90% tổng số thành viên trở lên, theo khoản");
  });

  it("give the reasons of those that go back, without names, each once", () => {
    expect(paper.returned).toEqual([
      { name: "HTX nông nghiệp và dịch vụ tổng hợp số 6", reasons: expect.any(Array) },
    ]);
    expect(JSON.stringify(paper.returned)).not.toMatch(/voter-|Nguyễn|Trần/u);
  });

  it("are sixty nominees and thirty members long, and still what a paper may hold", () => {
    expect(MinutesPaper.safeParse(councilMinutes(30, 60)).error).toBeUndefined();
    expect(councilMinutes(30, 60)).toEqual(councilMinutes(30, 60));
  });
});
