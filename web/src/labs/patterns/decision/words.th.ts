// The words of the patterns' decisions, in Thai.
import type { Shape } from '../../../ui/text/en.ts';
import { city } from '../diagram/words.th.ts';
import type { Facts } from './facts.ts';
import type { decisions as english } from './words.en.ts';

const KEY = 'ให้ธนาคารกันซ้ำ (idempotency key)';

const paymentSentence = ({ payments, receipts }: Facts): string => `ธนาคารจ่าย ${payments} ครั้ง ส่วนผู้อ่านเห็นใบเสร็จ ${receipts} ใบ`;

export const decisions: Shape<typeof english> = {
  questions: {
    outbox: {
      unfixed: 'บันทึกออเดอร์ แล้วค่อย publish',
      cause: {
        setup: '[worker:Service] บันทึกออเดอร์ลง [database:ฐานข้อมูล] แล้ว [#publish:publish] [message#event:event] เพื่อสั่งจัดส่ง',
        ask: 'ลองทำให้ service crash ระหว่างการเขียนสองแห่งนี้',
      },
      failure: () => 'Service บันทึกออเดอร์แล้ว แต่ crash ก่อนส่ง [#event:event]\nร้านเลยไม่ได้จัดส่ง ปัญหานี้เรียกว่า [#dualWrite:dual write]',
      question: 'ทำอย่างไรให้ส่งครบ และไม่ส่งของถ้าไม่มีออเดอร์?',
      result: ({ orders }) => (orders > 0 ? 'ไม่ได้ส่ง' : 'ไม่มีออเดอร์'),
      options: {
        outbox: {
          label: 'บันทึก event คู่ออเดอร์ แล้วค่อยส่ง',
          verdict: 'วิธีนี้เรียกว่า [#outbox:transactional outbox]:',
          isPartial: true,
          why: () => 'ไม่มี [#event:event] หายแล้ว แต่ตัวส่ง event ([#relay:relay]) อาจส่งซ้ำหลัง crash\nฝั่ง [#consumer:consumer] ต้องข้ามตัวที่ซ้ำเอง',
        },
        publishFirst: {
          label: 'Publish ก่อน commit',
          verdict: 'แค่ย้ายช่องโหว่:',
          why: ({ parcels }) => `ถ้า crash ก่อน [#commit:commit] จะส่งพัสดุ ${parcels} ชิ้นโดยไม่มีออเดอร์`,
        },
        dedup: {
          label: 'ทำ consumer ให้ idempotent',
          verdict: 'ไม่ช่วย:',
          why: ({ parcels }) => `วิธีนี้กันข้อความซ้ำได้ แต่ [#event:event] นี้ไม่เคยถูก [#publish:publish] ร้านจึงส่งพัสดุ ${parcels} ชิ้นเหมือนเดิม`,
        },
      },
    },
    upsert: {
      unfixed: 'Upsert: เพิ่มหรือเขียนทับแถว',
      cause: {
        setup: `[customer:ลูกค้า] ย้ายไป${city(1)} แล้วย้ายไป${city(2)}\nแต่ละ [message:ข้อความ] จะเขียนทับที่อยู่ลูกค้าใน [database:ฐานข้อมูล]`,
        ask: 'ลองทำให้ข้อความแรกมาช้า เหมือนไปค้างใน [#dlq:DLQ]',
      },
      failure: ({ version }) => `ลูกค้าย้ายบ้านสองครั้ง แต่ข้อความของครั้งแรกมาถึงทีหลัง\nที่อยู่เลยกลับไปเป็น${city(version)}`,
      question: 'แก้อย่างไรให้ที่อยู่ล่าสุดไม่ถูกทับ?',
      result: ({ version }) => city(version),
      options: {
        pruned: {
          label: 'จำ ID ของทุกข้อความไว้สี่วัน',
          verdict: 'นี่ไม่ใช่ข้อความซ้ำ:',
          why: ({ version }) => `ข้อความที่มาช้าเพิ่งมาถึงครั้งแรก ตารางจึงไม่มี ID นี้ และที่อยู่กลับเป็น${city(version)}`,
        },
        forever: {
          label: 'จำ ID ของทุกข้อความไว้ตลอดไป',
          verdict: 'ID ไม่ได้บอกลำดับ:',
          why: ({ gigabytes, messagesPerSecond, version }) =>
            `ถ้ามีวินาทีละ ${messagesPerSecond} ข้อความ ตารางจะโตปีละ ${gigabytes} GB แต่ที่อยู่ก็ยังกลับเป็น${city(version)}`,
        },
        guard: {
          label: 'เทียบ version ตอนเขียน',
          verdict: 'วิธีนี้เรียกว่า [#versionGuard:version guard]:',
          why: ({ version }) =>
            `เราเขียนเฉพาะ version ที่ใหม่กว่า ที่อยู่เลยยังเป็น${city(version)} โดยไม่ต้องมีตาราง ID\nเหมาะกับข้อความที่มีข้อมูลล่าสุดครบทุกฟิลด์`,
        },
      },
    },
    'exactly-once-receipts': {
      unfixed: 'เปิดใช้ Kafka transaction',
      cause: {
        setup:
          '[worker#worker:Worker] สั่ง [bank:ธนาคาร] จ่ายเงิน แล้วเขียนใบเสร็จลงระบบคิวชื่อ [queue#kafka:Kafka]\nโดย [#kafkaTransaction:transaction] จะบันทึกใบเสร็จ พร้อมกับบันทึกว่าอ่านข้อความนี้แล้ว ถ้า crash ก็ยกเลิกทั้งคู่',
        ask: 'เลือกจุด crash ที่ทำให้ผู้อ่านได้ใบเสร็จ 2 ใบ',
        harmless: (facts) => `${paymentSentence(facts)} เพราะตอน crash ยังไม่ได้เขียนใบเสร็จ ลองให้ crash ช้ากว่านี้`,
      },
      failure: ({ receipts, payments }) =>
        `Crash ทำให้ใบแรกถูกยกเลิก แล้ว [#worker:worker] ก็เริ่มใหม่\nแต่ผู้อ่านยังเห็น ${receipts} ใบ และธนาคารจ่าย ${payments} ครั้ง`,
      question: 'ข้อแรก แก้อย่างไรให้ผู้อ่านเห็นใบเสร็จใบเดียว?',
      result: ({ receipts }) => `${receipts} ใบ`,
      options: {
        key: {
          label: KEY,
          verdict: 'แก้คนละเรื่อง:',
          why: ({ payments, receipts }) => `ธนาคารจ่าย ${payments} ครั้ง แต่ผู้อ่านยังเห็นใบเสร็จ ${receipts} ใบ รวมใบที่ยกเลิกไปแล้ว`,
        },
        isolation: {
          label: 'ซ่อนใบที่ยกเลิก (read_committed)',
          verdict: 'ตั้งเป็น read_committed:',
          isPartial: true,
          why: ({ payments }) => `ผู้อ่านจะข้ามใบที่ยกเลิกไปแล้ว\nแต่ธนาคารยังจ่าย ${payments} ครั้ง`,
        },
      },
    },
    'exactly-once-payments': {
      unfixed: 'ใช้ transaction และ read_committed',
      failure: ({ receipts, payments }) => `ตอนนี้ผู้อ่านเห็นใบเสร็จ ${receipts} ใบแล้ว แต่ธนาคารยังจ่าย ${payments} ครั้ง`,
      question: 'แก้อย่างไรให้จ่ายครั้งเดียว?',
      result: ({ payments }) => `${payments} ครั้ง`,
      options: {
        key: {
          label: KEY,
          verdict: 'เรียกว่า [#effectivelyOnce:effectively-once]:',
          why: ({ payments }) =>
            `เรียกซ้ำแต่จ่าย ${payments} ครั้ง\n[#kafka:Kafka] รับประกัน [#exactlyOnce:exactly-once] แค่ภายในตัวเอง การเรียกข้างนอกต้องกันซ้ำเอง`,
        },
        idempotence: {
          label: 'ให้ Kafka กันซ้ำ (enable.idempotence)',
          verdict: 'ไม่ช่วย:',
          why: ({ payments }) =>
            `เมื่อใช้ [#kafkaTransaction:transaction] ค่านี้จะเปิดอยู่แล้ว และครอบคลุมแค่การเขียนลง [#kafka:Kafka] ธนาคารจึงยังจ่าย ${payments} ครั้ง`,
        },
      },
    },
  },
  points: {
    before: (operation) => `ก่อน${operation}`,
    after: (operation) => `หลัง${operation}`,
    operations: {
      commit_order: 'บันทึก',
      commit_order_and_event: 'บันทึก',
      read_outbox: 'อ่าน',
      publish: 'ส่ง event',
      mark_sent: 'ทำเครื่องหมายว่าส่งแล้ว',
      poll: 'รับคำสั่ง',
      call_bank: 'จ่าย',
      produce_receipt: 'เขียนใบเสร็จ',
      commit_offset: 'บันทึกว่าอ่านแล้ว',
      commit: 'จบ transaction',
    },
    outbox: {
      result: ({ orders, parcels }) => `${orders} ออเดอร์ พัสดุ ${parcels} ชิ้น`,
      sentence: ({ orders, parcels }) => {
        if (parcels > 1) return `แถวนี้ยังไม่ได้ทำเครื่องหมายว่าส่งแล้ว ตัว [#relay:relay] จึง [#publish:publish] ซ้ำ และร้านส่งพัสดุ ${parcels} ชิ้น`;
        if (parcels === orders) return 'แถวที่รอส่งยังอยู่หลัง crash ตัว [#relay:relay] จึง [#publish:publish] ได้ และร้านจัดส่งครั้งเดียว';
        return orders > 0 ? '[#event:Event] ไม่ถูก [#publish:publish] ร้านจึงไม่ได้จัดส่งออเดอร์' : 'ร้านส่งพัสดุไปแล้ว แต่ไม่ได้บันทึกออเดอร์';
      },
    },
    payment: { result: ({ receipts, payments }) => `${receipts} ใบ จ่าย ${payments} ครั้ง`, sentence: paymentSentence },
  },
};
