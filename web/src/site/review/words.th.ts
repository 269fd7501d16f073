// The final review's text, in Thai.
import type { ReviewText } from './words.en.ts';

export const words: ReviewText = {
  lead: 'โจทย์ใหม่ 10 ข้อ ให้ลองใช้สิ่งที่เรียนมา ตอบครบก็ถือว่าผ่าน ไม่ว่าจะได้กี่คะแนน',
  number: (number, total) => `ข้อ ${number} จาก ${total}`,
  choose: 'เลือกหนึ่งคำตอบ',
  right: 'ถูกต้อง:',
  wrong: 'ยังไม่ถูก:',
  answerIs: (label) => `คำตอบคือ “${label}”`,
  rightAnswer: 'คำตอบที่ถูก',
  yourAnswer: 'คำตอบของคุณ',
  next: 'ข้อถัดไป',
  showResult: 'ดูคะแนน',
  revisit: 'กลับไปดู',
  questions: {
    coupon: {
      story:
        '[#toolCall:tool call] ที่ [#agent:AI agent] สั่งออกคูปองค้างอยู่ใน [#dlq:DLQ] ตัว tool จะอ่านค่า argument ก่อน แล้วค่อยเรียกระบบคูปอง ใน [#appLog:log] ทุกครั้งจบที่ error ว่าอ่านค่าไม่ได้ ตอนนี้แก้โค้ดส่วนนั้นแล้ว และเจ้าของระบบอนุมัติให้ [#redrive:redrive] แล้ว',
      question: 'ลูกค้ายังรออยู่ คุณจะทำอย่างไร?',
      options: {
        hold: { label: 'Hold จนกว่าระบบจะแจ้งว่าออกคูปองแล้ว', why: 'ระบบคูปองยังไม่ถูกเรียกเลย จึงไม่มีวันแจ้งกลับมา' },
        redrive: { label: 'Redrive หนึ่งครั้ง', why: 'ไม่มีครั้งใดเรียกออกไป จึงรู้แน่ว่ายังไม่เกิด [#effect:side effect]' },
        archive: { label: 'Archive เพื่อไม่ให้ออกคูปองซ้ำ', why: 'คูปองใบแรกยังไม่ได้ออก ลูกค้าจึงจะไม่ได้อะไรเลย' },
      },
    },
    'top-up': {
      story:
        'เช้าวันจันทร์ request เติมเงินมือถือเกิด timeout วันนี้เป็นวันพฤหัสบดี ค่ายมือถือให้ค้นรายการย้อนหลังได้ 24 ชั่วโมง และออกรายงานที่มีครบทุกรายการหลังจบแต่ละวัน',
      question: 'อะไรบอกได้ว่าเติมเงินไปแล้วหรือยัง?',
      options: {
        report: { label: 'รายงานของวันจันทร์', why: 'เป็นบันทึกของค่ายมือถือเอง และครอบคลุมเวลาที่เราเรียก' },
        lookup: { label: 'การค้นด้วย operation ID', why: 'เมื่อพ้น 24 ชั่วโมงจะค้นไม่พบ แม้เติมเงินสำเร็จไปแล้ว' },
        log: { label: 'log ของ consumer', why: 'เห็นแค่ว่า timeout แต่ไม่เห็นว่าค่ายมือถือทำอะไรไปแล้ว' },
      },
    },
    label: {
      story:
        'บั๊กของ [#producer:producer] ทำให้ข้อความสั่งพิมพ์ใบปะหน้าพัสดุไม่มีที่อยู่ ตัว [#consumer:consumer] จึงปฏิเสธ และข้อความเข้า [#dlq:DLQ] มีเพียง producer ที่รู้ที่อยู่ผู้รับ',
      question: 'ทำอย่างไรจึงจะพิมพ์ใบปะหน้าได้?',
      options: {
        consumer: { label: 'แก้ consumer แล้ว redrive', why: 'consumer ปฏิเสธถูกแล้ว และไม่มีทางรู้ที่อยู่' },
        producer: { label: 'แก้ producer แล้ว redrive', why: 'การ [#redrive:redrive] ส่ง body เดิม ซึ่งยังไม่มีที่อยู่' },
        publish: {
          label: 'แก้ producer แล้วส่งข้อความใหม่',
          why: 'การ redrive เติมที่อยู่ให้ไม่ได้ จึงให้ producer ที่แก้แล้วส่งใหม่ แล้ว [#archive:archive] ข้อความเดิม',
        },
      },
    },
    gift: {
      story:
        'ลูกค้ารับของขวัญต้อนรับได้คนละหนึ่งชิ้น การกดรับแต่ละครั้งจะส่ง [#event:event] ที่มี event ID ใหม่ และบางคนกดสองครั้ง ระบบของขวัญรับ idempotency key และเก็บไว้ตลอดไป',
      question: 'ควรสร้าง key จากอะไร?',
      options: {
        event: { label: 'ID ของ event', why: 'กันข้อความที่ถูกส่งซ้ำได้ แต่กดสองครั้งจะได้สอง ID และได้ของขวัญสองชิ้น' },
        customer: { label: 'ID ของลูกค้า', why: 'งานนี้คือของขวัญชิ้นเดียวของลูกค้าคนนี้ กดหรือ retry กี่ครั้งก็ได้ [#idempotencyKey:key] เดิม' },
        both: { label: 'ทั้งสอง ID รวมกัน', why: 'key จะเปลี่ยนตาม event ID กดสองครั้งจึงได้ของขวัญสองชิ้น' },
      },
    },
    stock: {
      story:
        'สต็อกมี 10 ชิ้น แล้วขายไป 1 ชิ้น ตัว [#consumer:consumer] จะข้าม [#event:event] ที่เคยบันทึก ID ไว้ ครั้งนี้มัน [#commit:commit] ID แล้ว crash ก่อนตัดสต็อก จากนั้น [#broker:broker] ส่ง event เดิมมาอีกครั้ง',
      question: 'สุดท้ายยอดสต็อกในระบบเป็นเท่าไร?',
      options: {
        eight: { label: '8 ชิ้น', why: 'ต้องตัดสต็อกสองครั้งจึงจะได้ยอดนี้ แต่ครั้งแรกยังไม่ได้ตัด' },
        nine: { label: '9 ชิ้น', why: 'จะได้ 9 ชิ้นถ้าบันทึก ID และตัดสต็อกใน [#transaction:transaction] เดียวกัน' },
        ten: { label: '10 ชิ้น', why: 'ครั้งที่สองพบ ID ที่บันทึกไว้จึงข้ามไป สต็อกเลยไม่ถูกตัด' },
      },
    },
    booking: {
      story:
        'คลินิก [#commit:commit] นัดหมายพร้อมแถวใน [#outbox:outbox] ตัว [#relay:relay] ส่ง [#event:event] และ [#broker:broker] [#publisherConfirm:ยืนยัน]แล้ว แต่ relay เกิด crash ก่อนทำเครื่องหมายว่าส่งแล้ว จากนั้นเริ่มทำงานใหม่ ส่วน consumer ส่ง SMS ทุกครั้งที่ได้ event โดยไม่มีจุดใดกันซ้ำ',
      question: 'คนไข้ได้ SMS กี่ข้อความ?',
      options: {
        none: { label: 'ไม่ได้เลย', why: 'broker รับ event ไว้แล้ว การ crash จึงไม่ทำให้หาย' },
        one: { label: '1 ข้อความ', why: 'outbox กัน event หาย แต่ไม่ได้กัน event ซ้ำ' },
        two: { label: '2 ข้อความ', why: 'แถวนั้นยังมีสถานะว่าไม่ได้ส่ง ตัว relay จึงส่งอีกครั้ง' },
      },
    },
    parcel: {
      story:
        'พัสดุมี 3 [#event:event] คือ “แพ็กแล้ว” “กำลังส่ง” และ “ส่งถึงแล้ว” ตัวแรกล้มเหลวจนเข้า [#dlq:DLQ] ส่วนอีกสองตัวสำเร็จ ต่อมาคุณ [#redrive:redrive] ตัวแรกสำเร็จ โดย consumer จะข้าม ID ที่เคยทำสำเร็จ นอกนั้นจะเขียนทับสถานะ',
      question: 'ลูกค้าเห็นสถานะใด?',
      options: {
        packed: { label: 'แพ็กแล้ว', why: 'ID นี้ยังไม่เคยทำสำเร็จ สถานะเก่าจึงเขียนทับสถานะล่าสุด' },
        shipped: { label: 'กำลังส่ง', why: 'การ redrive ส่งแค่ข้อความนั้น ไม่ได้ส่งข้อความถัดไปซ้ำ' },
        delivered: { label: 'ส่งถึงแล้ว', why: 'ต้องมี [#versionGuard:version guard] จึงจะคงสถานะนี้ไว้ได้ เพราะตาราง ID กันได้แค่ข้อความซ้ำ' },
      },
    },
    photos: {
      story:
        'งานอัปโหลดรูปกระจายเท่ากันใน 6 [#partition:partition] ห้าตัวทำงานทัน ส่วนตัวที่หกค้างที่ [#offset:offset] เดิมมาหนึ่งชั่วโมง และ [#consumer:consumer] ของมันแจ้ง error ว่าไฟล์รูปเสียซ้ำ ๆ',
      question: 'อะไรทำให้ partition นี้ไปต่อได้?',
      options: {
        key: { label: 'เลือก partition key ให้ดีขึ้น', why: 'วิธีนี้ใช้แก้ [#hot:hot partition] แต่กรณีนี้งานกระจายเท่ากันอยู่แล้ว' },
        dlq: { label: 'ย้ายข้อความที่ล้มเหลวเข้า DLQ', why: '[#poison:poison message] ข้อความเดียวขวางข้อความที่เหลือ จนกว่าจะถูกย้ายออกไป' },
        backoff: { label: 'Retry แบบมี backoff และ jitter', why: 'วิธีนี้ช่วยเมื่อปลายทางรับงานไม่ไหว แต่รูปที่เสีย รอนานแค่ไหนก็ล้มเหลว' },
      },
    },
    'welcome-email': {
      story:
        'ใน Kafka transaction เดียวกัน ตัว [#consumer:consumer] ส่งอีเมลต้อนรับ เขียน [#event:event] “เพิ่มสมาชิก” และ commit [#offset:offset] แต่เกิด crash ก่อน commit พอเริ่มใหม่ก็ทำสำเร็จ ฝั่งที่อ่าน event ใช้ read_committed',
      question: 'อะไรไปถึงผู้รับสองครั้ง?',
      options: {
        nothing: { label: 'ไม่มีอะไรซ้ำ', why: 'การยกเลิก [#kafkaTransaction:transaction ของ Kafka] เรียกอีเมลที่ส่งไปแล้วคืนไม่ได้' },
        email: { label: 'เฉพาะอีเมล', why: 'transaction ครอบคลุมแค่ Kafka อีเมลต้องมี [#idempotencyKey:idempotency key] ของตัวเอง' },
        both: { label: 'ทั้งอีเมลและ event', why: 'event แรกถูกยกเลิก และฝั่งที่ใช้ read_committed จะไม่เห็น' },
      },
    },
    birthday: {
      story:
        'งานรายวันส่งบัตรกำนัลวันเกิดผ่านผู้ให้บริการ ตัว [#leader:leader] ส่งไปหนึ่งใบแล้ว crash ก่อนบันทึกผล จากนั้น leader ตัวใหม่รับงานที่ค้างไปทำ และส่งซ้ำอีกใบ',
      question: 'อะไรจะกันไม่ให้มีใบที่สอง?',
      options: {
        fencing: { label: 'fencing token ที่ผู้ให้บริการตรวจ', why: 'ใช้ปฏิเสธ leader ที่ถูกแทนที่แล้ว แต่กรณีนี้ทั้งสองตัวเป็น leader จริงในตอนที่ส่ง' },
        key: { label: 'idempotency key ที่ผู้ให้บริการตรวจ', why: 'leader ทั้งสองตัวสร้าง key เดียวกันจาก ID ลูกค้าและวันที่ ผู้ให้บริการจึงข้ามครั้งที่สองได้' },
        lease: { label: 'lease ที่ต่ออายุระหว่างทำงาน', why: 'leader ที่ crash จะหยุดต่ออายุ ตัวถัดไปจึงยังทำงานซ้ำอยู่ดี' },
      },
    },
  },
};
