// The handler listing's text in Thai.
import type { ListingText } from './words.en.ts';

export const words: ListingText = {
  title: 'Idempotent handler ฉบับสมบูรณ์',
  setup: 'handler นี้เพิ่มเงินเข้าบัญชีเพียงครั้งเดียวต่อหนึ่ง event ID ที่ producer กำหนด ไม่ว่าข้อความจะถูกส่งซ้ำกี่ครั้ง ตารางของ PostgreSQL อยู่ในแท็บ SQL',
  rules: [
    { rule: 'ใช้ transaction เดียว', why: 'ID กับยอดเงิน commit พร้อมกัน ถ้า crash จึงได้ทั้งคู่หรือไม่ได้เลย' },
    { rule: 'INSERT ID ก่อน', why: 'primary key กันข้อความซ้ำที่มาพร้อมกันได้ ซึ่งการ SELECT ก่อนเขียนกันไม่ได้' },
    { rule: 'Rollback เมื่อซ้ำหรือเกิด error', why: 'ข้อความซ้ำให้ ack ได้เลย ส่วนกรณี error ห้าม ack เพื่อให้ broker ส่งมาใหม่' },
    { rule: 'ตรวจว่ามีแถวถูกแก้จริง', why: 'ถ้าไม่พบบัญชี ต้องล้มเหลวเพื่อให้ข้อความไปถึง DLQ ไม่เช่นนั้นเงินจะหายโดยไม่มีใครรู้' },
    { rule: 'Ack หลัง commit', why: 'ถ้า crash ระหว่างสองขั้นนี้ จะเกิดเพียงข้อความซ้ำ ซึ่ง handler ข้ามได้' },
  ],
  limit: 'วิธีนี้ป้องกันได้เฉพาะการเขียนลงฐานข้อมูลเดียวกัน การเรียกธนาคารหรือบริการส่งอีเมลต้องมี idempotency key ของตัวเอง',
  tabs: 'ภาษาโปรแกรม',
  code: (name) => `ซอร์สโค้ด ${name}`,
  copy: 'คัดลอกโค้ด',
  copied: 'คัดลอกแล้ว',
  notCopied: 'เบราว์เซอร์ไม่อนุญาตให้คัดลอก โปรดเลือกโค้ดแล้วคัดลอกเอง',
};
