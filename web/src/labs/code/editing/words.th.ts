// The text around the editor in Thai: languages, files, passes and gates.
import type { EditingWords } from './words.en.ts';

export const words: EditingWords = {
  setup: 'ตัวตรวจจะหาสถานการณ์ที่ทำให้โค้ดของคุณพัง',
  language: 'ภาษาโปรแกรม',
  editor: (language) => `โค้ด ${language} ของคุณ`,
  keys: {
    javascript: 'กด Ctrl+Enter หรือ Cmd+Enter เพื่อตรวจ กด Tab เพื่อออกจาก editor',
    python: 'กด Ctrl+Enter หรือ Cmd+Enter เพื่อตรวจ กด Tab เพื่อย่อหน้า กด Esc แล้ว Tab เพื่อออกจาก editor',
  },
  edit: 'กลับไปแก้โค้ด',
  due: 'แก้โค้ด แล้วกด “ตรวจอีกครั้ง”',
  checkAgain: 'ตรวจอีกครั้ง',
  stop: 'หยุด',
  openFile: 'เปิดไฟล์',
  notices: {
    switched: (language) => `โค้ดนี้เป็น ${language} จึงสลับภาษาให้แล้ว ฉบับร่างของอีกภาษายังอยู่`,
    opened: (language) => `เปิดไฟล์เป็นฉบับร่าง ${language} ของข้อนี้แล้ว`,
    moved: () => 'handler นี้ใช้ SQL จึงสลับมาที่ข้อ SQL ให้แล้ว ฉบับร่างของข้อเดิมยังอยู่',
    unrelated: () => 'ให้เปิดทีละไฟล์ หรือเปิด state machine ภาษา Python 1 ไฟล์พร้อมไฟล์ test ของมัน',
    unreadable: () => 'เปิดไฟล์นี้ไม่ได้ ให้เลือกไฟล์ .py, .js หรือ .ts ที่มีโค้ดอยู่ ขนาดไม่เกิน 1 MB และบันทึกเป็น UTF-8',
  },
  undoRestores: (language) => `กด “ย้อนกลับ” เพื่อเรียกฉบับร่าง ${language} เดิมคืน`,
  solutionWarning: 'ถ้าดูเฉลยก่อนทำผ่าน ผลที่บันทึกจะระบุว่าผ่านหลังดูเฉลย',
  passes: {
    own: 'ผ่านแล้ว',
    'after-solution': 'ผ่านหลังดูเฉลย',
  },
  recorded: {
    own: 'ผ่านแล้ว ผลเก็บไว้ในเครื่องนี้',
    'after-solution': 'ผ่านแล้วหลังดูเฉลย ผลเก็บไว้ในเครื่องนี้',
  },
  onPlatform: {
    solutionWarning: 'ถ้าดูเฉลยก่อนทำผ่าน ข้อนี้จะไม่ได้คะแนน',
    recorded: {
      own: 'ข้อนี้นับเป็นคะแนน โดยถือเป็นผลที่ผู้เรียนรายงานเอง',
      'after-solution': 'ข้อนี้ไม่นับเป็นคะแนน เพราะคุณดูเฉลยก่อนทำผ่าน',
    },
  },
  notRecorded: 'โค้ดนี้มาจากลิงก์ จึงไม่บันทึกว่าคุณผ่าน',
  handIn: 'ส่งงาน',
  proof: 'ถ้าเรียนในชั้น ให้ส่งไฟล์โค้ดเป็นหลักฐาน เพราะนำไปตรวจซ้ำได้',
  download: 'ดาวน์โหลดไฟล์ของคุณ',
  gates: {
    title: (working, total) => `การตรวจ gate ที่ถูกต้อง: ${working} จาก ${total}`,
    summary: (working, total) => `ตรวจ gate ถูกแล้ว ${working} จาก ${total} แห่ง`,
    statuses: {
      works: 'ถูกต้อง',
      lets_through: 'ยังปล่อยข้อความผ่าน',
      wrong_result: 'เหตุผล ลำดับ หรือค่าในฟิลด์ผิด',
      too_strict: 'Hold ข้อความที่ควรผ่าน',
      not_reached: 'ยังตรวจไม่ถึง',
    },
  },
};
