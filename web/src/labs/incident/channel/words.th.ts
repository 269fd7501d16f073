// The posts of the incident channel in Thai.
import type { ChannelText } from './words.en.ts';

export const words: ChannelText = {
  title: 'แชตของ incident',
  roles: { monitoring: 'Monitoring', manager: 'ผู้จัดการ', support: 'Support' },
  alert: (queue, messages, isGrowing) => `DLQ ของ ${queue} มี ${messages} ข้อความ ${isGrowing ? 'และยังเพิ่มขึ้นเรื่อย ๆ' : 'ตอนนี้ไม่เพิ่มแล้ว'}`,
  failuresStopped: 'ข้อความใหม่กลับมาประมวลผลสำเร็จแล้ว',
  stillFailing: 'การเปลี่ยนแปลงขึ้นระบบแล้ว แต่ข้อความใหม่ล้มเหลวด้วย exception เดิม',
  rollbackBroke: (service, type) => `${type} เริ่มล้มเหลวตั้งแต่ rollback ${service}`,
  redriveFailing: (error) => `ข้อความที่ redrive ล้มเหลวซ้ำ: ${error}`,
  redriveRequest: 'ลูกค้ารออยู่นะ redrive ทั้งหมดไปเลยไม่ได้เหรอ',
  overdue: (minutes) => `เกิน ${minutes} นาทีแล้ว ระบบยังพังอยู่เลย ต้องแก้ตรงนี้ก่อนนะ`,
  waiting: (duration) => `ลูกค้ารอมาแล้ว ${duration} ตอนนี้แจ้งไปว่าทีมกำลังแก้อยู่ค่ะ`,
  effects: {
    charge: (amount) => `ถูกตัดบัตร ${amount} `,
    invoice: (amount) => `ได้ใบแจ้งหนี้ ${amount} `,
    refund: (amount) => `ได้เงินคืน ${amount} `,
    credit: (amount) => `ได้เครดิต ${amount} `,
    parcel: () => 'ได้รับพัสดุ',
    email: () => 'ได้รับอีเมล',
    ticket: () => 'ได้รับ ticket ',
    other: () => 'ได้รับบริการ',
  },
  duplicated: (customer, effect) => `ลูกค้า ${customer} แจ้งว่า${effect}สองรอบค่ะ!`,
  superseded: (customer, effect) => `ลูกค้า ${customer} ${effect}ทั้งที่รายการนี้ปิดไปแล้วค่ะ!`,
  expired: (customer, effect) => `ลูกค้า ${customer} ${effect}ทั้งที่รายการหมดอายุแล้วค่ะ!`,
  lost: (customer, effect) => `ลูกค้า ${customer} ยังไม่${effect}แต่รายการหายไปแล้วค่ะ!`,
  others: (count) => `มีแบบนี้อีก ${count} ราย`,
};
