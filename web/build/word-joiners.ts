// Keeps Thai compounds on one line. Browsers break them where a dictionary finds a shorter word, unless a word joiner forbids it.
//
// Only the course's own catalogs get joiners, and only when they are built. Text that leaves the page drops them: `withoutJoiners`.

/** A bar marks where a browser would break the word. */
const COMPOUNDS = [
  'ออ|เด|อร์',
  'ล้ม|เหลว',
  'ที|ละ',
  'ผู้|ให้|บริการ',
  'ฐาน|ข้อมูล',
  'ใบ|แจ้ง|หนี้',
  'หมด|อายุ',
  'กระทบ|ยอด',
  'ต้น|เหตุ',
  'หาย|ค้าง',
  'รับ|ช่วง',
  'รับ|ไม่|ไหว',
];

export const joinWords = (text: string): string =>
  COMPOUNDS.reduce((joined, word) => joined.replaceAll(word.replaceAll('|', ''), word.replaceAll('|', '\u2060')), text);

/** The tools, the teacher's pages, the shared texts and the agent's version of them write users' notes and files, so they get none. */
export const isJoined = (file: string): boolean =>
  /\/web\/src\/(labs|exercises|site|ui\/glossary)\/.*\.th\.(ts|json)$|\/check-handler\.th\.json$/.test(file) &&
  !/\/(csv-columns|scorm|lifecycle\/agent)\/|\/brief\./.test(file);
