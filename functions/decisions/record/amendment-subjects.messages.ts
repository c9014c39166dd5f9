/** The subjects of the emails that tell a unit of an amendment. A held email's act is known only by its subject. */
export const amendmentSubjects = {
  correct: (nominee: string): string => `Đã đính chính quyết định khen thưởng: ${nominee}`,
  change: (nominee: string): string => `Đã sửa đổi quyết định khen thưởng: ${nominee}`,
  revoke: (nominee: string): string => `Đã thu hồi khen thưởng: ${nominee}`,
};
