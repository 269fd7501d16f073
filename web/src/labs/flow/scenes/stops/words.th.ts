// The decisions about queue vs. log, retry storms and DLQ monitoring, in Thai.
import { count } from '../../decision/count.ts';
import type { StopText } from './words.en.ts';

export const words: StopText = {
  storm: {
    headline: 'ออ⁠เด⁠อร์ที่ยืนยันไม่ทันใน 1 นาที',
    button: 'เริ่มลดราคา',
    cause: {
      setup: 'ทุก [message:ออ⁠เด⁠อร์] ต้องเรียก [bank:API ชำระเงิน] ซึ่งมี rate limit ถ้าถูกปฏิเสธจะรอแล้ว retry',
      ask: 'ถ้าทุกคนสั่งพร้อมกันจะเกิดอะไรขึ้น?',
    },
    unfixed: 'Retry โดยรอเท่ากันทุกครั้ง',
    failure: ({ burst, limit, maxAttempts }) =>
      `ช่วงลดราคามี ${count(burst)} ออ⁠เด⁠อร์เข้ามาพร้อมกัน แต่ API รับได้วินาทีละ ${limit} ที่เหลือถูกปฏิเสธ และลองได้ออ⁠เด⁠อร์ละ ${maxAttempts} ครั้ง`,
    question: 'ควร retry อย่างไรให้ยืนยันครบในหนึ่งนาที?',
    result: ({ unconfirmed }) => count(unconfirmed),
    options: {
      double: {
        label: 'รอนานขึ้นสองเท่าพอดีทุกครั้ง',
        verdict: 'แย่ลง:',
        why: () => 'แต่ละระลอกห่างกันขึ้น แต่ทุกออ⁠เด⁠อร์ยัง retry พร้อมกัน ส่วนช่วงระหว่างระลอก API แทบไม่มีงาน',
      },
      randomize: {
        label: 'สุ่มเวลารอทุกครั้ง',
        verdict: 'นี่คือ jitter:',
        why: () => 'การสุ่มทำให้ retry กระจายออกไป ให้ใช้คู่กับ exponential backoff ซึ่งช่วยเมื่อระบบล่มนาน',
      },
      immediate: {
        label: 'Retry ทันทีโดยไม่รอ',
        verdict: 'แย่ลง:',
        why: ({ failed, maxAttempts }) => `มี ${count(failed)} ออ⁠เด⁠อร์ที่ลองครบ ${maxAttempts} ครั้งไปตั้งแต่ตอนที่ API ยังรับไม่ไหว`,
      },
    },
  },
  monitoring: {
    headline: 'เวลานานสุดที่ไม่มีใครเห็น',
    button: 'ปล่อยให้ผ่านไปสามวัน',
    cause: {
      setup: 'นาน ๆ ครั้งจะมี [message:ออ⁠เด⁠อร์] ที่ลองจนครบแล้วยังล้มเหลว จึงย้ายเข้า [queue:DLQ] โดยที่ [customer:ลูกค้า] ยังรออยู่',
      ask: 'นานแค่ไหนกว่าจะมีคนรู้?',
    },
    unfixed: 'ไม่มีใครเฝ้า DLQ',
    failure: ({ failed }) => `ในสามวันมี ${failed} ออ⁠เด⁠อร์ล้มเหลวและเข้า DLQ โดยไม่มีใครรู้`,
    question: 'ทำอย่างไรให้รู้ในสองชั่วโมงว่าออ⁠เด⁠อร์ล้มเหลว?',
    result: ({ longestHours }) => `${longestHours} ชม.`,
    options: {
      any: {
        label: 'เรียก on-call ทุกครั้งที่เข้า DLQ',
        verdict: 'นี่คือ alert เมื่อ DLQ เพิ่มขึ้น:',
        why: ({ pages }) => `แลกกับการถูกเรียก ${pages} ครั้งในสามวัน จึงต้องแก้ต้นเหตุด้วย ส่วนข้อความที่เข้ามาระหว่างรอคนมาดูจะไม่เรียกซ้ำ`,
      },
      hundred: {
        label: 'เรียก on-call เมื่อเกิน 100 ข้อความ',
        verdict: 'ช้าเกินไป:',
        why: ({ longestHours }) => `เกณฑ์นี้จับได้เมื่อ error ทะลัก แต่รอบนี้มาทีละน้อย ออ⁠เด⁠อร์แรกจึงรอถึง ${longestHours} ชั่วโมง`,
      },
      daily: {
        label: 'ให้ทีมตรวจ DLQ ทุกเช้า',
        verdict: 'ดีขึ้นแต่ยังช้า:',
        why: ({ longestHours }) => `ออ⁠เด⁠อร์ที่ล้มเหลวหลังรอบตรวจต้องรอเช้าวันถัดไป นานสุด ${longestHours} ชั่วโมง`,
      },
    },
  },
  history: {
    headline: 'ออ⁠เด⁠อร์ที่หายไปจากรายงาน',
    button: 'เปิด service ใหม่ในวันที่ 6',
    cause: {
      setup:
        '[worker:ระบบ billing] อ่าน [message:ออ⁠เด⁠อร์] จาก [queue:queue] แล้วตอบ ack พอครบห้าวัน จะมี [worker:service ใหม่] มาอ่านออ⁠เด⁠อร์ทั้งหมดไปทำรายงาน',
      ask: 'Service ใหม่จะอ่านได้กี่ออ⁠เด⁠อร์?',
    },
    unfixed: 'Queue ที่มี retention 4 วัน',
    failure: ({ read, orders }) =>
      `service ใหม่อ่านได้ ${count(read)} จาก ${count(orders)} ออ⁠เด⁠อร์ เราเลือกใช้ queue หรือ log (รายการที่เขียนต่อท้าย) และตั้งเวลาเก็บ (retention) ได้`,
    question: 'ถ้าใช้แบบไหนแต่แรก ออ⁠เด⁠อร์จะอยู่ครบห้าวัน?',
    result: ({ missing }) => count(missing),
    options: {
      queue: {
        label: 'Queue เดิม แต่ retention 14 วัน',
        verdict: 'ไม่ช่วย:',
        why: () => 'queue เก็บเฉพาะข้อความที่ยังไม่ ack เมื่อ billing ตอบ ack ออ⁠เด⁠อร์นั้นก็ถูกลบทันที',
      },
      shortLog: {
        label: 'Log ที่มี retention 3 วัน',
        verdict: 'ได้แค่สามวันหลัง:',
        why: ({ missing }) => `log ยังเก็บออ⁠เด⁠อร์หลัง ack แต่เก็บแค่เท่า retention จึงหายไป ${count(missing)} ออ⁠เด⁠อร์`,
      },
      log: {
        label: 'Log ที่มี retention 7 วัน',
        verdict: 'นี่คือการ replay จาก log:',
        why: () => 'การ ack แค่เลื่อน ตำแหน่งอ่าน (offset) ของ service นั้น ส่วน service ใหม่ยังอ่านได้ทุกข้อความที่ไม่เกิน retention',
      },
    },
  },
};
