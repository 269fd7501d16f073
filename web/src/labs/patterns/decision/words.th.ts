// The words of the patterns' decisions, in Thai.
import type { Shape } from '../../../ui/text/en.ts';
import { city } from '../diagram/words.th.ts';
import type { decisions as english } from './words.en.ts';

const KEY = 'ส่ง idempotency key ให้ธนาคาร';

export const decisions: Shape<typeof english> = {
  questions: {
    outbox: {
      unfixed: 'บันทึกออเดอร์ แล้วจึง publish',
      failure: () => 'Service บันทึกออเดอร์ แล้วต้อง publish event เพื่อสั่งจัดส่ง แต่ crash ระหว่างการเขียนสองแห่งนี้ (dual write)',
      question: 'แก้อย่างไรให้จัดส่งครบ และเฉพาะออเดอร์ที่บันทึก?',
      result: ({ orders }) => (orders > 0 ? 'ไม่ได้ส่ง' : 'ไม่มีออเดอร์'),
      options: {
        outbox: {
          label: 'บันทึก event คู่ออเดอร์ แล้วค่อยส่ง',
          verdict: 'นี่คือ transactional outbox:',
          isPartial: true,
          why: () => 'ไม่มี event หายแล้ว แต่แก้ได้บางส่วน เพราะ relay ที่ crash อาจส่งซ้ำ ฝั่ง consumer จึงต้องข้ามตัวซ้ำ',
        },
        publishFirst: {
          label: 'Publish ก่อน commit',
          verdict: 'แค่ย้ายช่องโหว่:',
          why: ({ parcels }) => `คราวนี้ event ไม่หาย แต่ crash ที่จุดเดิมทำให้ร้านส่งพัสดุ ${parcels} ชิ้นโดยไม่มีออเดอร์`,
        },
        dedup: {
          label: 'ทำ consumer ให้ idempotent',
          verdict: 'ไม่ช่วย:',
          why: ({ parcels }) => `วิธีนี้กันข้อความซ้ำได้ แต่ event นี้ไม่เคยถูก publish ร้านจึงส่งพัสดุ ${parcels} ชิ้นเหมือนเดิม`,
        },
      },
    },
    upsert: {
      unfixed: 'Upsert: เพิ่มแถวใหม่ หรือเขียนทับแถวเดิม',
      failure: ({ version }) => `ลูกค้าย้ายบ้านสองครั้ง แล้วข้อความของครั้งแรกมาถึงซ้ำ ที่อยู่จึงกลับไปเป็น${city(version)}`,
      question: 'วิธีใดกันข้อความเก่าได้เสมอ โดยตารางไม่โตขึ้นเรื่อย ๆ?',
      result: ({ version, gigabytes }) => (version === 1 ? 'ที่อยู่เก่า' : `${gigabytes} GB`),
      options: {
        pruned: {
          label: 'จำ ID ของทุกข้อความไว้สี่วัน',
          verdict: 'นานไม่พอ:',
          why: ({ gigabytes, version }) => `ตารางหยุดโตที่ราว ${gigabytes} GB แต่การ redrive จาก DLQ อาจมาหลังลบ ID ที่อยู่จึงกลับเป็น${city(version)}`,
        },
        forever: {
          label: 'จำ ID ของทุกข้อความไว้ตลอดไป',
          verdict: 'ที่อยู่ถูก แต่ตารางโตไม่หยุด:',
          why: ({ gigabytes, messagesPerSecond }) => `ถ้ามี ${messagesPerSecond} ข้อความต่อวินาที ตารางจะโตปีละ ${gigabytes} GB`,
        },
        guard: {
          label: 'เทียบ version ตอนเขียน',
          verdict: 'นี่คือ version guard:',
          why: ({ version }) => `เขียนเฉพาะ version ที่ใหม่กว่า ที่อยู่จึงยังเป็น${city(version)}โดยไม่ต้องมีตาราง เหมาะกับข้อความที่มีสถานะใหม่ครบทั้งก้อน`,
        },
      },
    },
    'exactly-once-receipts': {
      unfixed: 'เปิดใช้ Kafka transaction',
      failure: ({ receipts, payments }) =>
        `Worker สั่งธนาคารจ่ายเงิน แล้วเขียนใบเสร็จลง Kafka แบบ exactly-once แต่ crash ครั้งเดียวก็ได้ใบเสร็จ ${receipts} ใบ และจ่าย ${payments} ครั้ง`,
      question: 'ข้อแรก แก้อย่างไรให้ปลายทางเห็นใบเสร็จใบเดียว?',
      result: ({ receipts }) => `${receipts} ใบ`,
      options: {
        key: {
          label: KEY,
          verdict: 'แก้คนละเรื่อง:',
          why: ({ payments, receipts }) => `ธนาคารจ่าย ${payments} ครั้ง แต่ปลายทางยังอ่านใบเสร็จได้ ${receipts} ใบ รวมใบที่ถูก abort`,
        },
        isolation: {
          label: 'เปลี่ยน isolation level ฝั่งอ่าน',
          verdict: 'นี่คือ read_committed:',
          why: ({ payments }) => `ค่านี้ซ่อน record ที่ถูก abort ซึ่งปกติฝั่งอ่านจะเห็น แต่ธนาคารยังจ่าย ${payments} ครั้ง`,
        },
      },
    },
    'exactly-once-payments': {
      unfixed: 'ใช้ transaction และ read_committed',
      failure: ({ receipts, payments }) => `ตอนนี้ปลายทางอ่านใบเสร็จได้ ${receipts} ใบแล้ว แต่ธนาคารยังจ่าย ${payments} ครั้ง`,
      question: 'แก้อย่างไรให้จ่ายครั้งเดียว?',
      result: ({ payments }) => `${payments} ครั้ง`,
      options: {
        key: {
          label: KEY,
          verdict: 'นี่คือ effectively-once:',
          why: ({ payments }) => `เรียกซ้ำแต่จ่าย ${payments} ครั้ง ส่วน exactly-once มีผลแค่ใน Kafka ทุก request ที่ออกไปข้างนอกจึงต้อง idempotent เอง`,
        },
        idempotence: {
          label: 'ทำ Kafka producer ให้ idempotent',
          verdict: 'ไม่ช่วย:',
          why: ({ payments }) => `การใช้ transaction บังคับค่านี้อยู่แล้ว และครอบคลุมแค่การเขียนลง Kafka ธนาคารจึงยังจ่าย ${payments} ครั้ง`,
        },
      },
    },
  },
  picture: {
    parcels: 'พัสดุที่จัดส่ง',
    orders: 'ออเดอร์ที่บันทึก',
    neverShipped: 'มีออเดอร์ แต่ร้านไม่ได้จัดส่ง',
    nothingToDeduplicate: 'ไม่มี event ให้กันซ้ำ ร้านจึงไม่ได้จัดส่ง',
    withoutOrder: 'ส่งพัสดุไปแล้ว แต่ไม่มีออเดอร์',
    address: 'ที่อยู่ในระบบ',
    city,
    table: 'ตาราง ID',
    tableSize: 'ตารางเมื่อครบปี',
    moved: (version) => `ย้ายไป${city(version)}`,
    redriven: 'ข้อความแรกมาถึงอีกครั้ง',
    weekLater: 'หนึ่งสัปดาห์ต่อมา ข้อความแรกมาถึงอีกครั้ง',
    overwritten: (version) => `ที่อยู่เก่า (${city(version)}) เขียนทับ`,
    idDeleted: 'ID ถูกลบไปแล้ว',
    idFound: 'พบ ID จึงข้าม',
    growing: (gigabytes) => `ตารางโตปีละ ${gigabytes} GB และโตไปเรื่อย ๆ`,
    receipts: 'ใบเสร็จที่อ่านได้',
    payments: 'จำนวนครั้งที่จ่าย',
    readsAborted: (count) => `อ่านได้ ${count} ใบ รวมใบที่ถูก abort`,
    outsideKafka: 'Idempotence ของ Kafka ไม่ครอบคลุมธนาคาร',
  },
};
