import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const unconfirmedTextMessages = defineMessages({
  vi: {
    texts: "Có văn bản pháp luật chưa được xác nhận",
    textsLead:
      "Các văn bản sau đã đến ngày hiệu lực nhưng chưa được đối chiếu với bản chính thức, nên quyết định không viện dẫn. Xin đối chiếu và xác nhận trước khi ký.",
  },
  en: {
    texts: "Some legal texts are not confirmed",
    textsLead:
      "These texts apply by their dates, but nobody has compared them with the official copy, so decisions do not cite them. Confirm them before signing.",
  },
});
