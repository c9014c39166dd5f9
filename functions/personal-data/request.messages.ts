import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const requestMessages = defineMessages({
  vi: {
    title: "Yêu cầu về dữ liệu cá nhân",
    lead: "Tìm một người để gửi họ bản sao dữ liệu, hoặc xóa địa chỉ thư và số điện thoại của họ. Trước đó, hãy chắc rằng chính người ấy yêu cầu.",
    who: "Địa chỉ thư hoặc họ tên",
    unit: "Tên đơn vị",
    unitHint: "Cần khi tìm theo họ tên. Với người ngoài danh bạ, ghi tên Liên minh tỉnh đã lập danh sách.",
    find: "Tìm",
    errors: {
      email: "Địa chỉ thư chưa đúng dạng, ví dụ hoa@htx.vn",
      manyEmails: "Mỗi lần chỉ tìm một địa chỉ thư",
      unit: "Ghi tên đơn vị của người này",
      unknownUnit: "Không có đơn vị nào tên như vậy",
      manyUnits: "Có quá nhiều đơn vị tên như vậy. Hãy ghi tên đầy đủ hơn",
      nobody: "Đơn vị này không có ai tên như vậy",
    },
    unknownAddress: "Không thấy tài khoản hay ý kiến nào mang địa chỉ này",
    unknownAddressNext:
      "Hãy kiểm tra lại địa chỉ. Có những ý kiến mà trang này không được cho biết người gửi, nên địa chỉ nào cũng xóa được ở bên dưới.",
    matches: "Những người tìm thấy",
    objector: "người gửi ý kiến",
    account: "người giữ vai trò",
    nominee: "người được đề nghị hoặc người đại diện",
    open: "Xem dữ liệu",
    downloadText: "Tải bản để đọc",
    downloadJson: "Tải bản JSON",
    eraseTitle: "Xóa dữ liệu liên hệ",
    consequence:
      "Địa chỉ thư và số điện thoại sẽ bị xóa, cùng tên ghi trên các ý kiến đã gửi. Phiên đăng nhập, đường dẫn, khóa truy cập và khóa API của người này hết hiệu lực. Việc này không hoàn tác được.",
    hiddenObjections:
      "Nếu có ý kiến mà trang này không được hiện, tên và địa chỉ thư trên đó cũng bị xóa; với ý kiến chưa được trả lời thì xóa khi trả lời.",
    othersStay: (names: string) =>
      `Ý kiến gửi từ cùng địa chỉ này dưới tên khác được giữ nguyên: ${names}. Nếu đó cũng là người này, hãy tìm theo địa chỉ thư và xóa riêng từng tên.`,
    consent: "Người này đã yêu cầu xóa, và tôi đã đọc những gì còn lại",
    consentError: "Đánh dấu ô này để xóa",
    erase: "Xóa địa chỉ thư và số điện thoại",
    back: "Tìm người khác",
    erased: "Đã xóa dữ liệu liên hệ",
    erasedNext:
      "Hãy báo cho người yêu cầu biết những gì còn lại và vì sao. Nếu sau này khôi phục một bản sao lưu cũ hơn, phải xóa lại.",
    obstacles: {
      erased: "Dữ liệu liên hệ của người này đã được xóa.",
      nothing:
        "Không có tài khoản hay ý kiến nào ở đây, nên trang này không xóa gì. Tên và số điện thoại của người đại diện được xóa ở trang của đơn vị.",
      seat: "Chưa xóa được: người này đang giữ hoặc sắp giữ một vai trò. Hãy chuyển hoặc kết thúc vai trò trước.",
      work: "Chưa xóa được: còn việc đang chờ người này, hoặc ý kiến, đề nghị liên quan tới họ chưa được trả lời.",
    },
  },
  en: {
    title: "Requests about personal data",
    lead: "Find a person to send them a copy of their data, or to erase their email address and phone number. First make sure that the request comes from them.",
    who: "Email address or name",
    unit: "Name of the unit",
    unitHint: "Needed to search by name. For an outsider, give the provincial alliance that listed her.",
    find: "Find",
    errors: {
      email: "Enter an email address such as hoa@htx.vn",
      manyEmails: "Search for one address at a time",
      unit: "Enter the name of this person’s unit",
      unknownUnit: "No unit has such a name",
      manyUnits: "Too many units have such a name. Enter more of it",
      nobody: "Nobody of this unit has such a name",
    },
    unknownAddress: "No account or objection is shown for this address",
    unknownAddressNext:
      "Check the address. This page may not reveal who sent some objections, so any address can be erased below.",
    matches: "People found",
    objector: "objector",
    account: "role holder",
    nominee: "nominee or representative",
    open: "Show the data",
    downloadText: "Download to read",
    downloadJson: "Download as JSON",
    eraseTitle: "Erase contact data",
    consequence:
      "The email address and phone number will be erased, as will the name on this person’s objections. This person’s sessions, links, passkeys and API keys stop working. This cannot be undone.",
    hiddenObjections:
      "Any objection that this page may not show loses its name and address too. An open one does so when it is answered.",
    othersStay: (names) =>
      `Objections from the same address in other names stay as they are: ${names}. If those are this person too, search by the address and erase each name.`,
    consent: "This person has asked for erasure, and I have read what remains",
    consentError: "Tick this box to erase",
    erase: "Erase the address and phone number",
    back: "Find another person",
    erased: "The contact data was erased",
    erasedNext: "Tell the person what remains, and why. If an older backup is ever restored, erase the data again.",
    obstacles: {
      erased: "This person’s contact data has been erased.",
      nothing:
        "There is no account or objection here, so this page erases nothing. Clear a representative’s name and phone on the unit’s page.",
      seat: "It cannot be erased yet: this person holds a role or is about to. Hand it over or end it first.",
      work: "It cannot be erased yet: work waits for this person, or an objection or proposal that involves them is unanswered.",
    },
  },
});
