import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";
import { blocLimits } from "./bloc.rules.ts";

const { minMembers, maxMembers, maxNameChars, maxPerYear } = blocLimits;

/** Messages about the columns "Khối" and "Vai trò" of the cooperatives spreadsheet. */
export const sheetBlocMessages = defineMessages({
  vi: {
    page: {
      year: "Năm của khối hoặc cụm thi đua",
      yearHint: "Chỉ dùng khi bảng có cột “Khối” hoặc “Cụm”.",
      blocs: (year: number) => `Khối thi đua năm ${year}: lập mới hoặc thay đổi`,
      bloc: (members: number, leader: string) => `${members} thành viên. Khối trưởng: ${leader}`,
      dissolved: "Giải thể, vì không còn thành viên",
      seeBlocs: "Xem các khối thi đua",
    },
    problems: {
      "bloc-name": `Ghi tên khối, tối đa ${maxNameChars} ký tự, ví dụ: Khối thi đua số 1`,
      "bloc-unclear":
        "Tên này có thể là nhiều khối chỉ khác nhau ở dấu. Ghi đủ dấu cho tên khối, trong bảng và ở trang Khối thi đua",
      "bloc-national": "Đơn vị trực thuộc Liên minh HTX Việt Nam không vào khối của tỉnh; để trống ô này",
      "bloc-two": "Mỗi đơn vị chỉ thuộc một khối trong năm; chỉ ghi một khối",
      "bloc-small": `Khối mà đơn vị này vào hoặc rời đi có dưới ${minMembers} thành viên; xem lại tên khối có gõ nhầm không`,
      "bloc-large": `Một khối có tối đa ${maxMembers} thành viên; chia thành nhiều khối`,
      "bloc-places":
        "Khối mà đơn vị này vào hoặc rời đi có ít thành viên hơn số Cờ và Bằng khen của đợt xét; thêm thành viên, hoặc giảm số suất của đợt",
      "bloc-many": `Một tỉnh có tối đa ${maxPerYear} khối trong năm; gộp bớt các khối`,
      "bloc-voted":
        "Hàng này làm thay đổi một khối đã bình xét trong năm; thành viên, khối trưởng và khối phó của khối đó giữ nguyên đến hết năm",
      "leader-left": "Đơn vị này đang là khối trưởng của khối khác; ghi “Khối trưởng” cho một thành viên ở lại khối đó",
      role: "Ghi Khối trưởng, Khối phó hoặc Thành viên, hoặc để trống",
      "role-outside": "Khối trưởng, khối phó phải là thành viên của khối; ghi tên khối ở cột Khối",
      "role-twice": "Một hàng trên đã giữ vai trò này trong cùng khối; mỗi khối có một khối trưởng và một khối phó",
    },
  },
  en: {
    page: {
      year: "Year of the blocs or clusters",
      yearHint: "Used only if the sheet has the column “Khối” or “Cụm”.",
      blocs: (year) => `New or changed blocs of ${year}`,
      bloc: (members, leader) => `${withCount(members, "member")}. Leader: ${leader}`,
      dissolved: "Dissolved, because no member is left",
      seeBlocs: "See the blocs",
    },
    problems: {
      "bloc-name": `Enter a bloc’s name of at most ${maxNameChars} characters, for example Khối thi đua số 1`,
      "bloc-unclear":
        "This may mean several blocs whose names differ only in accents. Write the names with their accents, in the sheet and on the page of blocs",
      "bloc-national": "A unit of the national Alliance joins no province’s bloc; leave this cell empty",
      "bloc-two": "A unit belongs to one bloc in a year; enter only one",
      "bloc-small": `The bloc that this unit joins or leaves has fewer than ${minMembers} members; check its name for a typing error`,
      "bloc-large": `A bloc has at most ${maxMembers} members; divide it`,
      "bloc-places":
        "The bloc that this unit joins or leaves has fewer members than the season has flags and certificates; add members, or reduce the season’s places",
      "bloc-many": `A province has at most ${maxPerYear} blocs in a year; combine some`,
      "bloc-voted":
        "This row changes a bloc that has begun to vote; its members, leader and deputy stay until the year is over",
      "leader-left": "This unit leads another bloc; enter “Khối trưởng” for a member that stays there",
      role: "Enter Khối trưởng, Khối phó or Thành viên, or leave it empty",
      "role-outside": "A leader or deputy must be a member of the bloc; enter the bloc in the column Khối",
      "role-twice": "A row above has this role in the same bloc; a bloc has one leader and one deputy",
    },
  },
});
