// The decisions on the lanes picture, in Thai.
import { count } from '../../decision/count.ts';
import { MINUTE } from '../../decision/topic.ts';
import { USEFUL_FOR } from '../../decisions.ts';
import type { LaneTopicsText } from './words.en.ts';

export const words: LaneTopicsText = {
  seconds: (value) => `${value} วินาที`,
  minutes: (value) => `${value} นาที`,
  poison: {
    cause: {
      setup: '[worker:consumer] แต่ละตัวหยิบ [message:ออ⁠เด⁠อร์] จาก partition ของตัวเองทีละรายการ และ retry จนกว่าจะสำเร็จ',
      ask: 'ถ้ามีออ⁠เด⁠อร์ที่ไม่มีวันสำเร็จ จะเกิดอะไรขึ้น?',
    },
    button: 'ปล่อยออ⁠เด⁠อร์ผิดรูปแบบเข้ามา',
    headline: 'ออ⁠เด⁠อร์ที่ติดค้างหรือหาย',
    unfixed: 'Retry จนกว่าจะสำเร็จ',
    failure: ({ blocked }) => `บางออ⁠เด⁠อร์ล้มเหลวชั่วคราว ส่วนที่ผิดรูปแบบล้มเหลวทุกครั้ง อีก ${count(blocked)} ออ⁠เด⁠อร์จึงติดอยู่ข้างหลัง`,
    question: 'เมื่อออ⁠เด⁠อร์ล้มเหลว consumer ควรทำอะไร?',
    result: ({ blocked, lost }) => (lost > 0 ? `หาย ${count(lost)}` : `ติดค้าง ${count(blocked)}`),
    options: {
      restart: {
        label: 'Restart แล้วลองใหม่',
        verdict: 'ไม่ช่วย:',
        why: () => 'หลัง restart ตัว consumer อ่านต่อจาก offset ที่บันทึก (commit) ไว้ จึงติดที่ออ⁠เด⁠อร์เดิม',
      },
      skip: {
        label: 'บันทึก error แล้วทำออ⁠เด⁠อร์ถัดไป',
        verdict: 'ออ⁠เด⁠อร์หาย:',
        why: ({ lostValid }) => `คิวเดินต่อได้ แต่ออ⁠เด⁠อร์ปกติ ${count(lostValid)} รายการที่แค่ retry ก็สำเร็จ ถูกทิ้งไปด้วย`,
      },
      park: {
        label: 'ย้ายไปลองใหม่ในอีกคิวหนึ่ง',
        verdict: 'นี่คือ retry queue กับ DLQ:',
        why: ({ parked }) => `ข้อความรอ retry นอก partition จึงไม่เกิด head-of-line blocking ส่วน poison message ทั้ง ${parked} ข้อความอยู่ใน DLQ`,
      },
    },
  },
  hot: {
    cause: {
      setup: '[message:การชำระเงิน] ของร้านเดียวกันลง partition เดียวกัน ซึ่งเป็นส่วนย่อยของ log ที่มี [worker:consumer] ตัวเดียวอ่านตามลำดับ',
      ask: 'ถ้าร้านหนึ่งขายดีมาก จะเกิดอะไรขึ้น?',
    },
    button: 'เริ่มลดราคาร้าน A',
    headline: 'เวลารอชำระเงินนานสุด',
    outOfOrder: 'ผิดลำดับ',
    unfixed: 'แบ่ง partition ตามร้านค้า',
    failure: ({ backlog }) => `ลูกค้าทุกคนของร้าน A ลง partition เดียวกัน จนมีการชำระเงินรออยู่ ${count(backlog)} รายการ`,
    question: 'จะลดเวลารออย่างไร โดยไม่ให้การถอนแซงการฝาก?',
    result: ({ reordered, waitSeconds }) => (reordered > 0 ? `ผิดลำดับ ${count(reordered)}` : `${waitSeconds} วินาที`),
    options: {
      account: {
        label: 'แบ่ง partition ตามบัญชี',
        verdict: 'นี่คือ partition key ที่ละเอียดขึ้น:',
        why: () => 'งานของ hot key กระจายไปหลาย partition แต่จะรับประกันลำดับได้แค่ในบัญชี ไม่ใช่ทั้งร้าน',
      },
      double: {
        label: 'เพิ่ม partition และ consumer เป็นสองเท่า',
        verdict: 'แทบไม่ช่วย:',
        why: () => 'key เดียวกันลง partition เดียวกันเสมอ ร้าน A จึงยังมี consumer แค่ตัวเดียว',
      },
      shared: {
        label: 'ใช้คิวเดียวร่วมกันทั้งหมด',
        verdict: 'เร็วแต่ผิดลำดับ:',
        why: () => 'consumer สองตัวอาจหยิบรายการของบัญชีเดียวกัน แล้วรายการที่มาทีหลังเสร็จก่อน',
      },
    },
  },
  lag: {
    cause: {
      setup: `[worker:consumer] รับ [message:ข้อความ] สามชนิด: รหัส OTP ใช้ได้ ${USEFUL_FOR.code / MINUTE} นาที แจ้งเตือนใช้ได้ ${USEFUL_FOR.notification / MINUTE} นาที ส่วน ledger event คือรายการเงิน`,
      ask: 'หลังระบบล่ม จะมีอะไรค้างอยู่?',
    },
    button: 'หยุด consumer สองชั่วโมง',
    headline: 'อายุข้อความเก่าสุด (lag)',
    lost: 'หาย',
    unfixed: 'ประมวลผลทุกข้อความ',
    failure: ({ lagMinutes, partitions }) =>
      `ระบบกลับมาได้หนึ่งชั่วโมงแล้ว ทั้ง ${partitions} partition มี consumer ครบ แต่ข้อความเก่าสุดยังรอมา ${lagMinutes} นาที`,
    question: 'จะตามให้ทันอย่างไรจึงจะปลอดภัย?',
    result: ({ lost, lagMinutes }) => (lost > 0 ? `หาย ${count(lost)}` : `${lagMinutes} นาที`),
    options: {
      retention: {
        label: 'ให้ broker ลบข้อความเก่าทิ้ง',
        verdict: 'ทันแต่ข้อมูลหาย:',
        why: ({ lostLedger }) => `retention ลบตามอายุโดยไม่ดูชนิด ทำให้ ledger event หายถาวร ${count(lostLedger)} รายการ`,
      },
      consumers: {
        label: 'เพิ่ม consumer อีก 12 ตัว',
        verdict: 'ไม่ช่วย:',
        why: ({ idle }) => `แต่ละ partition มี consumer ใน group อ่านได้ตัวเดียว อีก ${idle} ตัวจึงไม่มีอะไรให้อ่าน`,
      },
      expire: {
        label: 'ข้ามข้อความตามชนิดและอายุ',
        verdict: 'นี่คือ TTL ตามชนิดข้อความ:',
        why: ({ catchUpMinutes }) => `ledger event ไม่มีวันหมดอายุ และ consumer ตามทันใน ${catchUpMinutes} นาทีนับจากระบบกลับมา`,
      },
    },
  },
};
