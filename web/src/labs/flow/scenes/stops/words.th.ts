// The decisions about queue vs. log, retry storms and DLQ monitoring, in Thai.
import { count } from '../../decision/count.ts';
import { HOUR, MAX_UNSEEN } from '../../decision/topic.ts';
import type { StopText } from './words.en.ts';

export const words: StopText = {
  storm: {
    headline: 'ออเดอร์ที่ยืนยันไม่ทันใน 1 นาที',
    button: 'เริ่มลดราคา',
    cause: {
      setup: 'ทุก [message:ออเดอร์] ต้องเรียก [bank:API ชำระเงิน] ที่มี [#rateLimit:rate limit]\nถ้า API ปฏิเสธ ระบบของเราจะรอสักพักแล้ว retry',
      ask: 'ถ้าทุกคนสั่งพร้อมกันจะเกิดอะไรขึ้น?',
    },
    unfixed: 'Retry โดยรอเท่ากันทุกครั้ง',
    failure: ({ burst, limit, maxAttempts }) =>
      `ออเดอร์เข้ามาพร้อมกันราว ${count(burst)} รายการ\nAPI รับไม่เกินวินาทีละ ${limit} ครั้ง\nออเดอร์ที่ถูกปฏิเสธลองได้สูงสุด ${maxAttempts} ครั้ง`,
    question: 'ควร retry อย่างไรให้ยืนยันครบในหนึ่งนาที?',
    result: ({ unconfirmed }) => count(unconfirmed),
    options: {
      double: {
        label: 'รอนานขึ้นทีละสองเท่า สูงสุด 1 นาที',
        verdict: 'แย่ลง:',
        why: () => 'ทุกออเดอร์ยัง retry พร้อมกันเป็นระลอก\nระหว่างระลอก API ยังรับได้อีก แต่ไม่มีใคร retry',
      },
      randomize: {
        label: 'สุ่มเวลารอทุกครั้ง',
        verdict: 'วิธีนี้เรียกว่า [#jitter:jitter]:',
        why: () => 'การสุ่มทำให้ retry กระจายออกไป\nเราควรใช้คู่กับ [#backoff:exponential backoff] เผื่อระบบล่มนาน',
      },
      immediate: {
        label: 'Retry ทันทีโดยไม่รอ',
        verdict: 'แย่ลง:',
        why: ({ failed, maxAttempts }) => `มี ${count(failed)} ออเดอร์ที่ลองครบ ${maxAttempts} ครั้งไปตั้งแต่ตอนที่ API ยังรับไม่ไหว`,
      },
    },
  },
  monitoring: {
    headline: 'เวลานานสุดที่ไม่มีใครเห็น',
    button: 'ปล่อยให้ผ่านไปสามวัน',
    cause: {
      setup: 'นาน ๆ ครั้งจะมี [message:ออเดอร์] ที่ลองจนครบแล้วยังล้มเหลว\nออเดอร์นั้นย้ายเข้า [queue#dlq:DLQ] ทั้งที่ [customer:ลูกค้า] ยังรออยู่',
      ask: 'ถ้าไม่มี alert จะเกิดอะไรขึ้น?',
    },
    unfixed: 'ไม่มีใครเฝ้า DLQ',
    failure: ({ failed }) => `ในสามวันมี ${failed} ออเดอร์ล้มเหลวและเข้า [#dlq:DLQ] โดยไม่มีใครรู้`,
    question: `ทำอย่างไรให้ทีมเห็นทุกออเดอร์ภายใน ${MAX_UNSEEN / HOUR} ชั่วโมง?`,
    result: ({ longestHours }) => `${longestHours} ชม.`,
    options: {
      any: {
        label: 'เรียก on-call ทุกครั้งที่เข้า DLQ',
        verdict: 'ตั้ง alert เมื่อ [#dlq:DLQ] เพิ่มขึ้น:',
        why: ({ pages }) => `ระบบนี้ล้มเหลวไม่บ่อย ทีมจึงได้ alert ${pages} ครั้งในสามวัน\nทุกครั้งให้ตามไปแก้ต้นเหตุ`,
      },
      threshold: {
        label: 'เรียก on-call เมื่อเกิน 10 ข้อความ',
        verdict: 'ช้าเกินไป:',
        why: ({ longestHours }) => `เกณฑ์นี้จับได้เมื่อ error ทะลัก แต่รอบนี้มาทีละน้อย ออเดอร์แรกจึงรอถึง ${longestHours} ชั่วโมง`,
      },
      daily: {
        label: 'ให้ทีมตรวจ DLQ ทุกเช้า',
        verdict: 'ดีขึ้นแต่ยังช้า:',
        why: ({ longestHours }) => `ออเดอร์ที่ล้มเหลวหลังรอบตรวจต้องรอเช้าวันถัดไป รอบนี้นานสุด ${longestHours} ชั่วโมง`,
      },
    },
  },
  history: {
    headline: 'ออเดอร์ที่หายไปจากรายงาน',
    button: 'เปิด service ใหม่ในวันที่ 6',
    cause: {
      setup:
        '[worker:ระบบ billing] อ่าน [message:ออเดอร์] จาก [queue:queue] แล้วตอบ [#ack:ack]\nพอครบห้าวัน จะมี [worker:service ใหม่] มาอ่านออเดอร์ทั้งหมดไปทำรายงาน',
      ask: 'พอ service ใหม่เริ่มอ่าน จะเกิดอะไรขึ้น?',
    },
    unfixed: 'Queue ที่มี retention 4 วัน',
    failure: ({ read, orders }) =>
      `service ใหม่อ่านได้ ${count(read)} จาก ${count(orders)} ออเดอร์\nเราเลือกใช้ queue หรือ log (รายการที่เขียนต่อท้าย) และตั้งเวลาเก็บ (retention) ได้`,
    question: 'ต้องใช้แบบไหน ออเดอร์จึงจะอยู่ครบ 5 วัน?',
    result: ({ missing }) => `ขาด ${count(missing)}`,
    options: {
      queue: {
        label: 'Queue เดิม แต่ retention 14 วัน',
        verdict: 'ไม่ช่วย:',
        why: () => 'queue เก็บเฉพาะข้อความที่ยังไม่ [#ack:ack]\nพอ billing ตอบ ack ออเดอร์นั้นก็ถูกลบทันที',
      },
      shortLog: {
        label: 'Log ที่มี retention 3 วัน',
        verdict: 'ได้แค่สามวันหลัง:',
        why: ({ missing }) =>
          `log ยังเก็บออเดอร์หลัง [#ack:ack] แต่เก็บแค่เท่า retention\nตอน service ใหม่เริ่มอ่าน ก็หายไปแล้ว ${count(missing)} ออเดอร์`,
      },
      log: {
        label: 'Log ที่มี retention 7 วัน',
        verdict: '[#log:Log] ทำให้อ่านย้อนหลัง (replay) ได้:',
        why: () => 'การ [#ack:ack] แค่เลื่อนตำแหน่งอ่าน ([#offset:offset]) ของ billing\nService ใหม่ยังอ่านได้ทุกข้อความที่ไม่เกิน [#retention:retention]',
      },
    },
  },
};
