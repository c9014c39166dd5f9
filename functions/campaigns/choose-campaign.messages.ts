import { catalogue } from "../platform/messages/catalogue.ts";

/** Words of the fields by which a campaign is chosen or named. */
export const campaignWords = catalogue({
  vi: {
    campaign: "Phong trào thi đua",
    otherCampaign: "Phong trào khác",
    newCampaign: "Phong trào mới",
    campaignName: "Tên phong trào",
    campaignFrom: "Phát động từ ngày",
    campaignUntil: "Đến hết ngày",
    errors: {
      campaign: "Chọn phong trào thi đua",
      campaignName: "Ghi tên phong trào mới, khác tên các phong trào đã có",
      campaignFrom: "Ghi ngày phát động phong trào",
      campaignUntil: "Ghi ngày kết thúc phong trào, sau ngày phát động",
    },
  },
  en: {
    campaign: "Campaign",
    otherCampaign: "Another campaign",
    newCampaign: "A new campaign",
    campaignName: "Name of the campaign",
    campaignFrom: "Runs from",
    campaignUntil: "Until the end of",
    errors: {
      campaign: "Choose the campaign",
      campaignName: "Name the new campaign, unlike those that are known",
      campaignFrom: "Give the day on which the campaign begins",
      campaignUntil: "Give the day on which the campaign ends, after its first",
    },
  },
});
