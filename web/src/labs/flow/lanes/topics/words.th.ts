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
      setup: '[worker#consumer:consumer] แต่ละตัวหยิบ [message:ออเดอร์] จาก [#partition:partition] ของตัวเองทีละรายการ และ retry จนกว่าจะสำเร็จ',
      ask: 'ถ้ามีออเดอร์ที่ไม่มีวันสำเร็จ จะเกิดอะไรขึ้น?',
    },
    button: 'ปล่อยออเดอร์ผิดรูปแบบเข้ามา',
    headline: 'ออเดอร์ที่ติดค้างหรือหาย',
    wait: 'ออเดอร์ที่รอนานที่สุด',
    unfixed: 'Retry จนกว่าจะสำเร็จ',
    failure: ({ blocked }) => `บางออเดอร์ล้มเหลวชั่วคราว แต่ที่ผิดรูปแบบล้มเหลวทุกครั้ง\nอีก ${count(blocked)} ออเดอร์เลยติดอยู่ข้างหลัง`,
    question: 'เมื่อออเดอร์ล้มเหลว [#consumer:consumer] ควรทำอะไร?',
    result({ blocked, lost, isDelayed, waitSeconds }) {
      if (isDelayed) return `รอ ${waitSeconds} วินาที`;
      return lost > 0 ? `หาย ${count(lost)}` : `ติดค้าง ${count(blocked)}`;
    },
    options: {
      restart: {
        label: 'Restart แล้วลองใหม่',
        verdict: 'ไม่ช่วย:',
        why: () => 'หลัง restart ตัว [#consumer:consumer] อ่านต่อจาก [#offset:offset] ที่บันทึก (commit) ไว้ จึงติดที่ออเดอร์เดิม',
      },
      skip: {
        label: 'จด error แล้วข้ามไป',
        verdict: 'ออเดอร์หาย:',
        why: ({ lostValid }) => `คิวเดินต่อได้ แต่ออเดอร์ปกติ ${count(lostValid)} รายการที่แค่ retry ก็สำเร็จ ถูกทิ้งไปด้วย`,
      },
      inPlace: {
        label: 'Retry 5 ครั้งก่อน DLQ',
        verdict: 'ลำดับไม่เสีย แต่ต้องรอ:',
        isPartial: true,
        why: () => 'ทั้ง [#partition:partition] หยุดระหว่าง retry ที่เดิม',
      },
      park: {
        label: 'ย้ายไปลองใหม่ในอีกคิวหนึ่ง',
        verdict: 'ใช้ retry queue คู่กับ [#dlq:DLQ]:',
        why: ({ parked }) =>
          `ข้อความรอ retry นอก [#partition:partition] เลยไม่เกิด [#blocking:head-of-line blocking]\nตอนนี้ [#dlq:DLQ] เก็บ [#poison:poison message] ไว้ ${parked} ข้อความ`,
      },
    },
  },
  hot: {
    cause: {
      setup:
        '[message:การชำระเงิน] ของร้านเดียวกันลง [#partition:partition] เดียวกัน ซึ่งเป็นส่วนย่อยของ [#log:log] ที่มี [worker#consumer:consumer] ตัวเดียวอ่านตามลำดับ',
      ask: 'ถ้าร้านหนึ่งขายดีมาก จะเกิดอะไรขึ้น?',
    },
    button: 'เริ่มลดราคาร้าน A',
    headline: 'เวลารอชำระเงินนานสุด',
    outOfOrder: 'รายการที่ผิดลำดับ',
    wait: 'รอ',
    unfixed: 'แบ่ง partition ตามร้านค้า',
    failure: ({ backlog }) => `ลูกค้าทุกคนของร้าน A ลง [#partition:partition] เดียวกัน จนมีการชำระเงินรออยู่ ${count(backlog)} รายการ`,
    question: 'ลดเวลารออย่างไร ให้รายการของลูกค้าแต่ละคนยังเรียงถูก?',
    result: ({ reordered, waitSeconds }) => (reordered > 0 ? `ผิดลำดับ ${count(reordered)}` : `${waitSeconds} วินาที`),
    options: {
      account: {
        label: 'แบ่ง partition ตามลูกค้า',
        verdict: 'ใช้ [#partition:partition] key ที่ละเอียดขึ้น:',
        why: () => 'งานของ [#hot:hot key] กระจายไปหลาย [#partition:partition]\nลำดับจะถูกต้องเฉพาะในลูกค้าคนเดียวกัน ไม่ใช่ทั้งร้าน',
      },
      double: {
        label: 'เพิ่ม partition และ consumer เป็นสองเท่า',
        verdict: 'แทบไม่ช่วย:',
        why: () => 'key เดียวกันลง [#partition:partition] เดียวกันเสมอ ร้าน A จึงยังมี [#consumer:consumer] แค่ตัวเดียว',
      },
      shared: {
        label: 'ใช้คิวเดียวร่วมกันทั้งหมด',
        verdict: 'เร็วแต่ผิดลำดับ:',
        why: () => '[#consumer:consumer] สองตัวอาจหยิบรายการของลูกค้าคนเดียวกัน แล้วรายการที่มาทีหลังเสร็จก่อน',
      },
    },
  },
  lag: {
    cause: {
      setup: `[worker#consumer:consumer] รับ [message:ข้อความ] สามชนิด\nรหัส OTP ใช้ได้ ${USEFUL_FOR.code / MINUTE} นาที การแจ้งเตือนใช้ได้ ${USEFUL_FOR.notification / MINUTE} นาที\nส่วน [#ledger:ledger] event คือรายการเงิน`,
      ask: 'หลังระบบล่ม จะมีอะไรค้างอยู่?',
    },
    button: 'หยุด consumer สองชั่วโมง',
    headline: 'อายุข้อความเก่าสุด (lag)',
    lost: 'ข้อความที่หาย',
    lag: 'Lag',
    unfixed: 'ประมวลผลทุกข้อความ',
    failure: ({ lagMinutes, partitions }) =>
      `ระบบกลับมาได้หนึ่งชั่วโมงแล้ว ทั้ง ${partitions} [#partition:partition] มี [#consumer:consumer] ครบ แต่ข้อความเก่าสุดยังรอมา ${lagMinutes} นาที`,
    question: 'ทำอย่างไรให้ตามทัน โดยลำดับไม่สลับและ [#ledger:ledger] ไม่หาย?',
    result: ({ lost, lagMinutes }) => (lost > 0 ? `หาย ${count(lost)}` : `${lagMinutes} นาที`),
    options: {
      retention: {
        label: 'ให้ broker ลบข้อความเก่าทิ้ง',
        verdict: 'ตามทัน แต่ข้อมูลหาย:',
        why: ({ lostLedger }) => `[#retention:retention] ลบตามอายุโดยไม่ดูชนิด ทำให้ [#ledger:ledger] event หายถาวร ${count(lostLedger)} รายการ`,
      },
      consumers: {
        label: 'เพิ่ม consumer อีก 12 ตัว',
        verdict: 'ไม่ช่วย:',
        why: ({ idle }) => `แต่ละ [#partition:partition] มี [#consumer:consumer] ในกลุ่มอ่านได้ตัวเดียวเพื่อรักษาลำดับ อีก ${idle} ตัวจึงว่าง`,
      },
      expire: {
        label: 'ข้ามข้อความตามชนิดและอายุ',
        verdict: 'ตั้ง [#ttl:TTL] ตามชนิดข้อความ:',
        why: ({ catchUpMinutes }) =>
          `[#ledger:ledger] event ไม่มีวันหมดอายุ และ [#consumer:consumer] ตามทันใน ${catchUpMinutes} นาทีนับจากระบบกลับมา`,
      },
    },
  },
};
