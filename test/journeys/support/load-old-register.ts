import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";

/** Loads an old register of Gia Lai with one person's award, and returns the list's URL. */
export async function loadOldRegister(url: string, name: string): Promise<string> {
  const reviewer = await signedInBrowser(url, demoUsers.reviewerIn["Gia Lai"]);
  const form = (await reviewer.open("/province/old-awards")).forms.find(({ multipart }) => multipart);
  if (!form) throw new Error("/province/old-awards takes no file");

  const row = `${name};HTX vận tải Diên Hồng;Chiến sĩ thi đua cơ sở;2015;12/QĐ-LM ngày 18/01/2016`;
  const bytes = Buffer.from(`Họ và tên;Đơn vị;Hình thức;Năm;Số QĐ\n${row}`);
  const preview = await reviewer.upload(form, { fileName: "so.csv", mediaType: "text/csv", bytes });
  const seen = /name="seen" value="(\w+)"/u.exec(preview.html)?.[1];
  if (seen === undefined) throw new Error(`The old register has nothing to save: ${preview.text}`);
  return (await reviewer.send(preview, ({ multipart }) => multipart, { seen })).url;
}
