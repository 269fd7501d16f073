// The flow lab's decisions and their pictures, in Thai.
import { count } from './count.ts';
import type { DecisionText } from './words.en.ts';

export const words: DecisionText = {
  seconds: (value) => `${value} วินาที`,
  minutes: (value) => `${value} นาที`,
  hours: (value) => `${value} ชม.`,
  day: (number) => `วันที่ ${number}`,
  partitions: (number) => `${number} partition →`,
  consumers: 'consumer',
  poison: {
    unfixed: 'Retry จนกว่าจะสำเร็จ',
    failure: ({ blocked }) => `ออเดอร์ผิดรูปแบบไม่กี่รายการล้มเหลวทุกครั้ง อีก ${count(blocked)} ออเดอร์จึงติดอยู่ข้างหลัง`,
    question: 'ทำอย่างไรให้คิวเดินต่อ โดยไม่มีออเดอร์หาย?',
    result: ({ blocked, lost }) => (lost > 0 ? `หาย ${count(lost)}` : count(blocked)),
    options: {
      restart: {
        label: 'Restart consumer ที่ค้างอยู่',
        verdict: 'ไม่ช่วย:',
        why: () => 'หลัง restart ตัว consumer อ่านต่อจาก offset ที่ commit ไว้ จึงติดที่ออเดอร์เดิม',
      },
      skip: {
        label: 'ข้ามทุกข้อความที่ล้มเหลว',
        verdict: 'ออเดอร์หาย:',
        why: ({ lostValid }) => `คิวเดินต่อได้ แต่ออเดอร์ปกติ ${count(lostValid)} รายการที่แค่ retry ก็สำเร็จ ถูกทิ้งไปด้วย`,
      },
      park: {
        label: 'ลอง 6 ครั้ง แล้วแยกเก็บ',
        verdict: 'นี่คือ retry queue กับ DLQ:',
        why: ({ parked }) => `ข้อความรอ retry นอก partition จึงไม่เกิด head-of-line blocking ส่วน poison message ทั้ง ${parked} ข้อความอยู่ใน DLQ`,
      },
    },
    headline: 'ออเดอร์ที่ติดค้างหรือหาย',
    order: 'ออเดอร์ปกติ',
    poison: 'ออเดอร์ผิดรูปแบบ (poison message)',
    blocked: (orders) => `ติดอยู่ ${count(orders)}`,
    flowing: 'เดินปกติ',
    attempts: (attempts) => `พลาด ${attempts} ครั้ง`,
    stuck: ({ poisoned }) => `consumer ทั้ง ${poisoned} ตัว retry ออเดอร์ผิดรูปแบบไม่รู้จบ`,
    stuckAgain: ({ restarts }) => `restart แล้วทั้ง ${restarts} ตัว แต่กลับมาติดที่ออเดอร์เดิม`,
    discarded: ({ lost, lostValid }) => `ทิ้งไป ${lost} ออเดอร์ เป็นออเดอร์ปกติ ${lostValid} รายการ`,
    parked: ({ done, parked }) => `สำเร็จ ${count(done)} ออเดอร์ และเก็บใน DLQ อีก ${parked} รายการ`,
  },
  storm: {
    unfixed: 'Retry โดยรอเท่ากันทุกครั้ง',
    failure: ({ burst, limit, maxAttempts }) =>
      `ช่วงลดราคามี ${count(burst)} ออเดอร์เข้ามาพร้อมกัน แต่ API รับได้วินาทีละ ${limit} ที่เหลือถูกปฏิเสธพร้อมกัน และลองได้ออเดอร์ละ ${maxAttempts} ครั้ง`,
    question: 'ควร retry อย่างไรให้ยืนยันครบในหนึ่งนาที?',
    result: ({ unconfirmed }) => count(unconfirmed),
    options: {
      double: {
        label: 'รอนานขึ้นเท่าตัวทุกครั้ง',
        verdict: 'แย่ลง:',
        why: () => 'แต่ละระลอกห่างกันขึ้น แต่ทุกออเดอร์ยัง retry พร้อมกัน ส่วนช่วงระหว่างระลอก API แทบไม่มีงาน',
      },
      randomize: {
        label: 'สุ่มเวลารอทุกครั้ง',
        verdict: 'นี่คือ jitter:',
        why: () => 'การสุ่มทำให้ retry กระจายออกไป ให้ใช้คู่กับ exponential backoff ซึ่งช่วยเมื่อระบบล่มนาน',
      },
      immediate: {
        label: 'Retry ทันทีโดยไม่รอ',
        verdict: 'แย่ลง:',
        why: ({ failed, maxAttempts }) => `มี ${count(failed)} ออเดอร์ที่ลองครบ ${maxAttempts} ครั้งไปตั้งแต่ตอนที่ API ยังรับไม่ไหว`,
      },
    },
    headline: 'ออเดอร์ที่ยืนยันไม่ทันใน 1 นาที',
    harm: ({ failed, late }) =>
      late > 0
        ? `retry มาเป็นระลอก: ล้มเหลว ${count(failed)} ออเดอร์ ช้าอีก ${count(late)} ออเดอร์`
        : `retry ถล่มเข้ามาพร้อมกัน: ล้มเหลว ${count(failed)} ออเดอร์`,
    healthy: ({ slowestSeconds }) => `retry กระจายตัว: ยืนยันครบภายใน ${slowestSeconds} วินาที`,
    description: ({ peak, limit }) => `จำนวน request ในแต่ละวินาที สูงสุด ${count(peak)} ขณะที่ API รับได้ ${limit}`,
    sale: 'เริ่มลดราคา',
    deadline: 'ครบ 1 นาที',
    accepted: 'request ที่รับ',
    refused: 'ถูกปฏิเสธ',
    scale: 'แกนตั้งใช้สเกลรากที่สอง',
    limit: ({ limit }) => `API รับได้ ${limit}/วินาที`,
  },
  monitoring: {
    unfixed: 'ไม่มีใครเฝ้า DLQ',
    failure: ({ failed }) => `ในสามวันมี ${failed} ออเดอร์ล้มเหลวและเข้า DLQ โดยไม่มีใครรู้`,
    question: 'ทำอย่างไรให้มีคนเห็นทุกออเดอร์ภายในสองชั่วโมง?',
    result: ({ longestHours }) => `${longestHours} ชม.`,
    options: {
      any: {
        label: 'เรียก on-call แม้มีข้อความเดียว',
        verdict: 'ตั้ง alert ตั้งแต่ข้อความแรก:',
        why: () => 'ทุกข้อความใน DLQ คือลูกค้าที่รออยู่ จึงต้องกำหนดผู้รับผิดชอบและมี runbook',
      },
      hundred: {
        label: 'เรียก on-call เมื่อเกิน 100 ข้อความ',
        verdict: 'ช้าเกินไป:',
        why: ({ longestHours }) => `เกณฑ์นี้จับได้เมื่อ error ทะลัก แต่รอบนี้มาทีละน้อย ออเดอร์แรกจึงรอถึง ${longestHours} ชั่วโมง`,
      },
      daily: {
        label: 'ให้ทีมตรวจ DLQ ทุกเช้า',
        verdict: 'ดีขึ้นแต่ยังช้า:',
        why: ({ longestHours }) => `ออเดอร์ที่ล้มเหลวหลังรอบตรวจต้องรอเช้าวันถัดไป นานสุด ${longestHours} ชั่วโมง`,
      },
    },
    headline: 'เวลานานสุดที่ไม่มีใครเห็น',
    finding: ({ failed, reviews, longestHours }) =>
      reviews.length > 0 ? `ล้มเหลว ${failed} ออเดอร์ รอคนมาดูนานสุด ${longestHours} ชม.` : `ล้มเหลว ${failed} ออเดอร์ และไม่มีใครมาดูเลย`,
    age: 'ออเดอร์เก่าสุดที่ไม่มีใครเห็น',
    review: 'มีคนมาดู',
    target: 'เป้าหมาย',
  },
  history: {
    unfixed: 'Queue ที่มี retention 4 วัน',
    failure: ({ read, orders }) =>
      `ระบบ billing อ่านและ ack ทุกออเดอร์ ส่วน service ตัวใหม่ต้องใช้ออเดอร์ย้อนหลังห้าวัน แต่อ่านได้ ${count(read)} จาก ${count(orders)} ออเดอร์`,
    question: 'ถ้าใช้แบบไหนแต่แรก ออเดอร์จะอยู่ครบห้าวัน?',
    result: ({ missing }) => count(missing),
    options: {
      queue: {
        label: 'Queue ที่มี retention 14 วัน',
        verdict: 'ไม่ช่วย:',
        why: () => 'queue เก็บเฉพาะข้อความที่ยังไม่ ack เมื่อ billing ตอบ ack ออเดอร์นั้นก็ถูกลบทันที',
      },
      shortLog: {
        label: 'Log ของ Kinesis ตามค่าเริ่มต้น',
        verdict: 'ได้แค่วันสุดท้าย:',
        why: ({ missing }) => `log ยังเก็บออเดอร์หลัง ack แต่เก็บแค่เท่า retention จึงหายไป ${count(missing)} ออเดอร์`,
      },
      log: {
        label: 'Log ที่มี retention 7 วัน',
        verdict: 'นี่คือการ replay จาก log:',
        why: () => 'การ ack แค่เลื่อน offset ของ consumer group นั้น ส่วน group ใหม่ยังอ่านได้ทุกข้อความที่ไม่เกิน retention',
      },
    },
    headline: 'ออเดอร์ที่หายไปจากรายงาน',
    billing: ({ orders }) => `ใน broker หลังจาก billing ประมวลผล ${count(orders)} ออเดอร์`,
    gone: 'ทุกออเดอร์ถูกลบไปแล้ว',
    acknowledged: 'ถูกลบทันทีที่ billing ตอบ ack',
    pastRetention: ({ retentionDays }) => `ถูกลบเมื่อครบ ${retentionDays * 24} ชั่วโมง`,
    finding: ({ read, orders }) => `service ใหม่อ่านได้ ${count(read)} จาก ${count(orders)} ออเดอร์`,
    kept: 'ยังเก็บอยู่',
    deleted: 'ถูกลบแล้ว',
  },
  hot: {
    unfixed: 'แบ่ง partition ตามร้านค้า',
    failure: ({ backlog }) => `ทุกบัญชีของร้าน A ลง partition เดียวกัน จนมีการชำระเงินรออยู่ ${count(backlog)} รายการ`,
    question: 'จะลดเวลารออย่างไร โดยแต่ละบัญชีไม่ผิดลำดับ?',
    result: ({ reordered, waitSeconds }) => (reordered > 0 ? `ผิดลำดับ ${count(reordered)}` : `${waitSeconds} วินาที`),
    options: {
      account: {
        label: 'แบ่ง partition ตามบัญชี',
        verdict: 'นี่คือ partition key ที่ละเอียดขึ้น:',
        why: () => 'งานของ hot key กระจายไปหลาย partition แต่จะรับประกันลำดับได้แค่ในบัญชี ไม่ใช่ทั้งร้าน',
      },
      double: {
        label: 'เพิ่ม partition, consumer เท่าตัว',
        verdict: 'แทบไม่ช่วย:',
        why: () => 'key เดียวกันลง partition เดียวกันเสมอ ร้าน A จึงยังมี consumer แค่ตัวเดียว',
      },
      shared: {
        label: 'ใช้คิวเดียวร่วมกันทั้งหมด',
        verdict: 'เร็วแต่ผิดลำดับ:',
        why: () => 'consumer สองตัวอาจหยิบรายการของบัญชีเดียวกัน แล้วรายการที่มาทีหลังเสร็จก่อน',
      },
    },
    headline: 'เวลารอชำระเงินนานสุด',
    outOfOrder: 'ผิดลำดับ',
    hot: (waiting) => `ร้าน A: รออยู่ ${count(waiting)} รายการ`,
    overloaded: ({ consumers }) => `consumer ตัวเดียวทำไม่ทัน อีก ${consumers - 1} ตัวยังว่าง`,
    even: 'consumer ทุกตัวทำทัน และทุกบัญชีเรียงตามลำดับ',
    processed: 'รายการที่เสร็จแล้ว',
    waiting: 'ยังรออยู่',
    sharedQueue: 'คิวเดียว ไม่มีงานค้าง →',
    reordered: ({ reordered }) => `มี ${count(reordered)} รายการที่เสร็จผิดลำดับภายในบัญชีเดียวกัน`,
    sent: (account) => `บัญชี ${account} ส่ง`,
    finished: 'ลำดับที่เสร็จ',
    payment: (number) => `รายการที่ ${number}`,
  },
  lag: {
    unfixed: 'ประมวลผลทุกข้อความ',
    failure: ({ lagMinutes, partitions }) =>
      `ระบบล่มสองชั่วโมง กลับมาได้หนึ่งชั่วโมงแล้ว แต่ข้อความที่เก่าสุดใน ${partitions.length} partition ยังรอมา ${lagMinutes} นาที`,
    question: 'จะตามให้ทันอย่างไร โดย ledger event ไม่หาย?',
    result: ({ lost, lagMinutes }) => (lost > 0 ? `หาย ${count(lost)}` : `${lagMinutes} นาที`),
    options: {
      retention: {
        label: 'ปล่อยให้ backlog เก่าหมดอายุ',
        verdict: 'ทันแต่ข้อมูลหาย:',
        why: ({ discarded }) => `retention ลบตามอายุโดยไม่ดูชนิด ทำให้ ledger event หายถาวร ${count(discarded.ledger)} รายการ`,
      },
      consumers: {
        label: 'เพิ่ม consumer อีก 12 ตัว',
        verdict: 'ไม่ช่วย:',
        why: ({ idle }) => `แต่ละ partition มี consumer ใน group อ่านได้ตัวเดียว อีก ${idle} ตัวจึงไม่มีอะไรให้อ่าน`,
      },
      expire: {
        label: 'ข้าม OTP และแจ้งเตือนที่หมดอายุ',
        verdict: 'นี่คือ TTL ตามชนิดข้อความ:',
        why: ({ catchUpMinutes }) => `ledger event ไม่มีวันหมดอายุ และ consumer ตามทันใน ${catchUpMinutes} นาทีนับจากระบบกลับมา`,
      },
    },
    headline: 'อายุข้อความเก่าสุด (lag)',
    lost: 'หาย',
    newest: 'แถวละ 1 partition ใหม่สุดอยู่ซ้าย',
    oldest: ({ lagMinutes }) => `รอมา ${lagMinutes} นาที`,
    caughtUp: 'ไม่มีข้อความค้าง',
    idle: ({ idle }) => `ว่าง ${idle} ตัว`,
    behind: ({ waiting }) => `ยังค้างอยู่ ${count(waiting)} ข้อความ`,
    idleFinding: ({ idle, waiting }) => `${idle} ตัวไม่มี partition ให้อ่าน ยังค้าง ${count(waiting)} ข้อความ`,
    deleted: ({ discarded }) => `ถูกลบก่อนได้อ่าน รวม ledger event ${count(discarded.ledger)} รายการ`,
    skipped: ({ expired }) => `ข้าม ${count(expired)} ข้อความ แต่ไม่ข้าม ledger event`,
    kinds: { code: 'OTP', notification: 'แจ้งเตือน', ledger: 'ledger event' },
    usefulFor: (kind, time) => `${kind}: ใช้ได้ ${time}`,
    alwaysNeeded: 'ledger event (รายการเงิน): ต้องครบ',
    stale: 'สีเทา: หมดอายุแล้ว',
  },
};
