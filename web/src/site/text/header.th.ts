// The header text, in Thai.
import type { words as en } from './header.en.ts';

export const words: typeof en = {
  skip: 'ข้ามไปที่เนื้อหา',
  navigation: 'เมนูหลัก',
  sections: { lifecycle: 'แล็บ', learn: 'บทเรียน', practice: 'ฝึกทำ', tools: 'เครื่องมือ', teach: 'ผู้สอน' },
  menu: 'เมนู',
  more: 'ย้อนกลับ เริ่มใหม่ และแชร์',
  tagline: 'คอร์สเรื่อง queue พร้อมแบบฝึกหัดและเครื่องมือ',
};
