import { catalogue } from "../platform/messages/catalogue.ts";

/** Words of a reminder by hand that was not sent, since there was one today. */
export const remindedWords = catalogue({
  vi: {
    title: "Hôm nay đã nhắc rồi, nên không gửi thêm thư",
    mail: (name: string, at: string) => `${name}: đã có thư nhắc lúc ${at}.`,
    next: "Mỗi người nhận nhiều nhất một thư nhắc trong một ngày. Từ ngày mai có thể nhắc lại; việc gấp, xin gọi điện.",
  },
  en: {
    title: "There was a reminder today already, so no other mail was sent",
    mail: (name, at) => `${name} was reminded at ${at}.`,
    next: "Nobody gets more than one reminder a day. You can remind again tomorrow; if it is urgent, please phone.",
  },
});
