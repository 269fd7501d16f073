// The timeline's entries in Thai.
import type { EventsText } from './words.en.ts';

export const words: EventsText = {
  alert: (count) => `Alert: มี ${count} ข้อความใน DLQ`,
  logs_read: 'เปิด log แล้ว',
  deploys_read: 'ดูรายการ deploy แล้ว',
  database_read: 'ตรวจฐานข้อมูลแล้ว',
  report_received: 'ได้รับรายงานจากปลายทาง',
  looked_up: (count) => `เช็กสถานะที่ปลายทางแล้ว ${count} ID`,
  lookup_failed: 'เช็กสถานะไม่สำเร็จ: ระบบเช็กสถานะของปลายทางล่ม',
  rolled_back: (service) => `Rollback ${service} แล้ว`,
  fix_deployed: 'แก้โค้ดและ deploy แล้ว',
  rollback_undone: (service) => `ยกเลิกการ rollback ${service} แล้ว`,
  segment_fix_deployed: (segment) => `แก้โค้ดสำหรับ ${segment} และ deploy แล้ว`,
  stated_safe_to_repeat: (count) => `คุณระบุว่า ${count} ข้อความส่งซ้ำได้อย่างปลอดภัย`,
  choseResume: (count) => `คุณเลือก resume ${count} run ต่อจาก checkpoint`,
  choseRestart: (count) => `คุณเลือก restart ${count} run`,
  approved: (count) => `ได้รับอนุมัติ ${count} ข้อความ`,
  redrive_started: (count, types, rate) => `เริ่ม redrive แล้ว ${count} ข้อความ (${types}) นาทีละ ${rate}`,
  redriveWithoutGates: (count) => `เริ่ม redrive แล้ว ${count} ข้อความโดยข้าม gate`,
  redrive_ended: (succeeded, failed, unsent) =>
    `Redrive จบแล้ว: ประมวลผลแล้ว ${succeeded} ล้มเหลว ${failed}${unsent > 0 ? ` ไม่ได้ส่ง ${unsent}` : ''}`,
  held: (count, types, reason) => `Hold แล้ว ${count} ข้อความ (${types}): ${reason}`,
  archived: (count, types, reason) => `Archive แล้ว ${count} ข้อความ (${types}): ${reason}`,
  expired: (count) => `${count} ข้อความหมดอายุตาม TTL`,
  closed: 'ปิด incident แล้ว',
  holdReasons: {
    missing_evidence: 'ขาดหลักฐานจากปลายทาง',
    no_fix: 'ยังไม่ได้แก้สาเหตุ',
    expired: 'หมดอายุ',
    needs_owner: 'รอเจ้าของงานตัดสินใจ',
  },
  archiveReasons: {
    already_done: 'ทำไปแล้ว',
    superseded: 'ไม่ต้องทำแล้ว',
    copy: 'ข้อความซ้ำ',
    expired: 'หมดอายุ',
  },
};
