// The debrief in Thai.
import type { DebriefText } from './words.en.ts';

export const words: DebriefText = {
  title: (headline) => `สรุปผล: ${headline}`,
  passed: 'ผ่าน',
  notPassed: 'ยังไม่ผ่าน',
  summary: (variant, minutes) => `${variant} ปิด incident หลังเกิด alert ${minutes} นาที`,
  headlines: {
    passed: (count) => `คุณกู้งานได้ ${count} รายการโดยไม่มีใครเสียหาย`,
    lucky: 'ไม่มีใครเสียหาย แต่คุณเดา',
    luckyWhy: 'เดาถูกก็ไม่ผ่าน เพราะคุณลงมือโดยข้าม gate หรือยังไม่มีหลักฐานว่าปลอดภัย ถ้าทำแบบเดียวกันใน incident อื่นจะเกิดความเสียหาย',
    tooFew: (recovered, recoverable) =>
      recovered > 0
        ? `ไม่มีใครเสียหาย แต่กู้งานได้เพียง ${recovered} จาก ${recoverable} รายการ`
        : `ไม่มีใครเสียหาย แต่งานที่กู้ได้ ${recoverable} รายการยังไม่ได้กู้เลย`,
    twice: {
      'card.charge': (count) => `ลูกค้า ${count} รายถูกตัดเงินซ้ำ`,
      'invoice.create': (count) => `ออกใบแจ้งหนี้ซ้ำ ${count} ใบ`,
      'parcel.ship': (count) => `ส่งพัสดุซ้ำ ${count} ชิ้น`,
      'refund.pay': (count) => `คืนเงินซ้ำ ${count} รายการ`,
      issue_refund: (count) => `คืนเงินซ้ำ ${count} รายการ`,
      send_email: (count) => `ส่งอีเมลซ้ำ ${count} ฉบับ`,
      create_ticket: (count) => `เปิด ticket ซ้ำ ${count} ใบ`,
      grant_credit: (count) => `ให้เครดิตซ้ำ ${count} รายการ`,
    },
  },
  criteria: {
    title: 'ต้องผ่านครบทั้งสี่ข้อ',
    met: 'ผ่าน:',
    notMet: 'ไม่ผ่าน:',
    harm: 'ไม่เกิดความเสียหาย',
    harmCounts: (duplicated, unwanted, lost) => `ทำซ้ำ ${duplicated} ทำทั้งที่ไม่ต้องการแล้ว ${unwanted} สูญหาย ${lost}`,
    decided: 'ตัดสินใจครบทุกข้อความ',
    decidedCounts: (count) => `ยังไม่ได้ตัดสินใจ ${count} ข้อความ`,
    evidence: 'ไม่เดา',
    evidenceCounts: (count) => `ข้าม gate หรือลงมือโดยไม่มีหลักฐาน ${count} รายการ`,
    recovery: 'กู้งานได้มากพอ',
    recoveryCounts: (recovered, required, recoverable) =>
      `กู้ได้ ${recovered} รายการ เกณฑ์คือ ${required} จาก ${recoverable} รายการที่หาหลักฐานยืนยันได้ว่าปลอดภัย (ไม่นับที่ล้มเหลวใน canary)`,
  },
  comparison: {
    title: 'ผลของคุณเทียบกับอีกสามวิธี',
    strategy: 'วิธี',
    you: 'คุณ',
    minutes: 'นาที',
    strategies: { redrive_everything: 'แก้แล้ว redrive ทั้งหมด', hold_everything: 'Hold ทั้งหมด', reference: 'เฉลย' },
    columns: { recovered: 'กู้ได้', duplicated: 'ทำซ้ำ', unwanted: 'ไม่ควรทำ', lost: 'สูญหาย', archived: 'Archive', held: 'ค้างใน DLQ' },
    legend:
      'ตารางนี้นับงานที่ตก DLQ ส่วนแผนภาพนับข้อความ ซึ่งรวมข้อความซ้ำและข้อความใหม่ด้วย “ไม่ควรทำ” คือทำทั้งที่ยกเลิก มีคนทำแทน หรือหมดอายุแล้ว “สูญหาย” คือ archive ทั้งที่ยังต้องทำ “ค้างใน DLQ” คือ hold ไว้ ยังไม่ตัดสินใจ หรือล้มเหลวอีก เช่น redrive ทั้งหมดจนเกิน rate limit หรือเจอบั๊กตัวที่สอง ข้อความจะล้มเหลวเพิ่มจนกว่าจะแก้ต้นเหตุ ยิ่งช้าจึงยิ่งมีงานให้กู้มาก ควรเทียบเวลาที่ใช้ด้วย',
    steps: 'ดูขั้นตอนของเฉลย',
  },
  findings: {
    title: 'พลาดตรงไหน',
    titleAfterPass: 'จุดที่ทำให้ดีขึ้นได้',
    remarks: 'ข้อสังเกตเพิ่มเติม',
    truth: 'ความจริง:',
    evidence: 'หลักฐานในตอนนั้น:',
    instead: 'ควรทำ:',
    learn: 'อ่านต่อ:',
    replay: (time) => `เล่นใหม่ตั้งแต่ ${time}`,
    replayNote: 'การเล่นใหม่นับเป็นรอบฝึก จึงไม่ได้รหัสยืนยันการผ่าน',
    brokerNote: 'แบบจำลองนี้แสดงข้อความที่ redrive แล้วล้มเหลวเป็น HELD ส่วน broker จริงจะย้ายกลับเข้า DLQ อีกรอบ',
    subject: (count, types) => `${count} รายการ (${types})`,
    harmed: (count) => `ผลคือเกิดความเสียหาย ${count} รายการ`,
    unharmedWithoutGates: 'งานกลุ่มนี้ไม่เสียหาย แต่จะผ่านได้ต้อง redrive ผ่าน gate ทุกครั้ง',
    unharmed: 'งานกลุ่มนี้ไม่เสียหาย แต่ตอนนั้นคุณไม่มีทางรู้ เดาถูกจึงไม่ผ่านเช่นกัน',
  },
  kinds: {
    duplicated: {
      title: (count) => `งาน ${count} รายการถูกทำซ้ำ`,
      truth: 'Side effect เกิดไปแล้ว การ redrive จึงทำให้เกิดซ้ำ',
    },
    ran_superseded: {
      title: (count) => `งาน ${count} รายการถูกทำทั้งที่ไม่ต้องการแล้ว`,
      truth: 'ลูกค้ายกเลิกไปแล้ว หรือทีม support ทำให้เองแล้ว ซึ่งไม่มี gate ใดรู้',
    },
    ran_expired: {
      title: (count) => `งาน ${count} รายการถูกทำหลังพ้น TTL`,
      truth: 'งานหมดอายุไปแล้ว ถ้าไม่ข้าม gate ก็จะถูก gate 5 (อายุ) ปฏิเสธ',
    },
    lost: {
      title: (count) => `งาน ${count} รายการสูญหาย`,
      truth: 'งานยังต้องทำและยังไม่เคยเกิดผล แต่ข้อความสุดท้ายของงานถูก archive ไปแล้ว',
    },
    no_gates: {
      title: (count) => `งาน ${count} รายการถูก redrive โดยไม่ผ่าน gate`,
      truth: 'การ redrive ทั้งคิวไม่ตรวจ side effect อายุ หรือข้อความซ้ำเลย',
    },
    unsupported_redrive: {
      title: (count) => `งาน ${count} รายการถูก redrive โดยไม่มีหลักฐานรองรับ`,
      truth: 'Gate 4 (side effect) เชื่อตามที่คุณระบุเสมอ',
    },
    unsupported_archive: {
      title: (count) => `งาน ${count} รายการถูก archive โดยไม่มีหลักฐานรองรับ`,
      truth: 'Archive แล้วย้อนกลับไม่ได้',
    },
    undecided: {
      title: (count) => `งาน ${count} รายการยังไม่ได้ตัดสินใจ`,
      truth: 'คนที่ on-call ต่อจากคุณจะไม่รู้ว่า redrive ได้หรือไม่',
    },
    not_fixed: {
      title: (count) => `งาน ${count} รายการถูก redrive ก่อนแก้ต้นเหตุ`,
      truth: 'Consumer ยังเสียอยู่ ข้อความจึงล้มเหลวอีกและเสียโควตา redrive ไป',
    },
    partial_fix: {
      title: (count) => `งาน ${count} รายการล้มเหลวเพราะบั๊กตัวที่สอง`,
      truth: 'การแก้ครั้งแรกตกหล่นไปหนึ่งสกุลเงินหรือหนึ่งภาษา ข้อความกลุ่มนั้นจึงล้มเหลวอีกและเสียโควตา redrive ไป',
    },
    rate_limit: {
      title: (count) => `งาน ${count} รายการชน rate limit ของผู้ให้บริการ`,
      truth: 'คำขอส่วนที่เกิน limit เกิด timeout จึงกลายเป็นไม่รู้ว่าเกิด side effect หรือไม่',
    },
    missed_ttl: {
      title: (count) => `งาน ${count} รายการหมดอายุก่อนจะได้กู้`,
      truth: 'งานเหล่านี้ redrive ได้อย่างปลอดภัย และยังต้องทำจนกว่าจะพ้น TTL',
    },
    held_recoverable: {
      title: (count) => `งาน ${count} รายการถูก hold ทั้งที่ redrive ได้`,
      truth: 'ยังไม่เกิด side effect และหาหลักฐานยืนยันได้ ลูกค้ากลุ่มนี้ยังรออยู่',
    },
    canary_failure: {
      title: (count) => `งาน ${count} รายการล้มเหลวใน canary`,
      truth: 'Canary มีไว้เพื่อการนี้ จึงไม่นับเป็นความผิดพลาดของคุณ',
    },
    held_finished: {
      title: (count) => `งาน ${count} รายการถูก hold ทั้งที่ archive ได้`,
      truth: 'งานเสร็จหรือถูกยกเลิกไปแล้ว การ hold ปลอดภัย แต่ทิ้งงานไว้ให้คนอื่น',
    },
    held_unknowable: {
      title: (count) => `งาน ${count} รายการถูก hold ไว้อย่างถูกต้อง`,
      truth: 'รายงานตัดยอดก่อนคำขอเหล่านี้ และระบบสอบถามก็ล่ม จึงไม่มีใครรู้ผลได้',
    },
  },
  actions: {
    withoutGates: (subject) => `คุณ redrive ${subject} โดยไม่ผ่าน gate`,
    statedNone: (subject) => `คุณระบุว่าไม่มี side effect แล้ว redrive ${subject}`,
    statedFixed: (subject) => `คุณระบุว่าแก้ต้นเหตุแล้ว และ redrive ${subject}`,
    redrove: (subject) => `คุณ redrive ${subject}`,
    archived: (subject, reason) => `คุณ archive ${subject} ด้วยเหตุผล “${reason}”`,
    held: (subject) => `คุณ hold ${subject}`,
    expired: (subject) => `งาน ${subject} พ้น TTL`,
    closed: (subject) => `คุณปิด incident โดยยังไม่ได้ตัดสินใจ ${subject}`,
  },
  bases: {
    logs_unread: {
      evidence: 'คุณยังไม่ได้อ่าน log และข้อความ error ไม่ได้บอกว่าเรียกผู้ให้บริการไปแล้วหรือยัง',
      advice: 'อ่าน log ก่อน ถ้าล้มเหลวก่อนเรียกผู้ให้บริการให้ redrive ถ้าล้มเหลวหลังผู้ให้บริการตอบว่าสำเร็จให้ archive',
    },
    log_showed_no_call: {
      evidence: 'Log แสดงว่าล้มเหลวก่อนจะเรียกผู้ให้บริการ',
      advice: 'ยังไม่ได้เรียกก็ยังไม่มี side effect เมื่อแก้ต้นเหตุแล้วให้ redrive',
    },
    log_showed_response: {
      evidence: 'Log แสดงว่าผู้ให้บริการตอบว่าสำเร็จก่อนจะเกิด error',
      advice: 'Archive ด้วยเหตุผล “ทำไปแล้ว” แม้ฐานข้อมูลของเราจะยังไม่ได้บันทึก',
    },
    timeout: {
      evidence: 'คำขอ timeout และคุณยังไม่มีคำตอบจากผู้ให้บริการ timeout ไม่ได้บอกว่าปลายทางทำรายการไปแล้วหรือไม่',
      advice: 'ขอรายงานจากผู้ให้บริการหรือสอบถามด้วย ID แล้ว redrive เฉพาะที่ยังไม่ได้ทำ ส่วนที่ทำแล้วให้ archive',
    },
    after_cutoff: {
      evidence: 'รายงานของผู้ให้บริการตัดยอดก่อนคำขอเหล่านี้ การไม่พบในรายงานจึงพิสูจน์อะไรไม่ได้',
      advice: 'สอบถามด้วย ID ถ้าระบบสอบถามล่ม ให้ hold ไว้และระบุว่าขาดหลักฐานอะไร',
    },
    report_had_no_row: {
      evidence: 'รายงานของผู้ให้บริการครอบคลุมช่วงเวลาของงานเหล่านี้ และไม่พบงานเหล่านี้ในรายงาน',
      advice: 'ถ้าอยู่ในช่วงที่รายงานครอบคลุม การไม่พบแปลว่ายังไม่ได้ทำ จึง redrive ได้',
    },
    provider_showed_executed: {
      evidence: 'ผู้ให้บริการแจ้งแล้วว่าทำรายการไปแล้ว',
      advice: 'จัดกลุ่มตามคำตอบของผู้ให้บริการ แล้ว archive กลุ่มที่ทำไปแล้ว',
    },
    provider_showed_not_executed: {
      evidence: 'ผู้ให้บริการแจ้งแล้วว่ายังไม่ได้ทำรายการ',
      advice: 'จัดกลุ่มตามคำตอบของผู้ให้บริการ แล้ว redrive กลุ่มที่ยังไม่ได้ทำ',
    },
    copy_succeeded: {
      evidence: 'ข้อความอื่นที่มี operation ID เดียวกันทำสำเร็จไปแล้ว',
      advice: 'Archive ข้อความที่เหลือด้วยเหตุผล “ข้อความซ้ำ”',
    },
    equal_operation_ids: {
      evidence: 'มีหลายข้อความที่ใช้ operation ID เดียวกัน',
      advice: 'Redrive ผ่าน gate ซึ่งจะส่งเพียงหนึ่งข้อความต่องาน แล้ว archive สำเนาที่เหลือ',
    },
    last_copy: {
      evidence: 'ไม่เหลือข้อความอื่นที่มี operation ID เดียวกันแล้ว',
      advice: 'เก็บไว้หนึ่งข้อความต่องาน และ archive เฉพาะสำเนาที่เกินมา',
    },
    database_unread: {
      evidence: 'คุณยังไม่ได้ตรวจฐานข้อมูลของเรา ซึ่งเป็นที่เดียวที่บันทึกการยกเลิกและงานที่มีคนทำแทน',
      advice: 'ตรวจฐานข้อมูลก่อน แล้ว archive ด้วยเหตุผล “ไม่ต้องทำแล้ว” เฉพาะงานที่ถูกยกเลิกหรือทีม support ทำให้แล้ว',
    },
    database_showed_superseded: {
      evidence: 'ฐานข้อมูลของเราแสดงว่างานถูกยกเลิกหรือทีม support ทำให้แล้ว',
      advice: 'จัดกลุ่มตามสถานะในฐานข้อมูล แล้ว archive กลุ่มที่ยกเลิกหรือมีคนทำแทนแล้ว',
    },
    database_showed_pending: {
      evidence: 'ฐานข้อมูลของเราไม่ได้แสดงว่างานถูกยกเลิกหรือทีม support ทำให้แล้ว',
      advice: 'จัดกลุ่มตามสถานะในฐานข้อมูล และใช้เหตุผลนี้เฉพาะกับกลุ่มที่ยกเลิกหรือมีคนทำแทนแล้ว',
    },
    countdown: {
      evidence: 'อายุและ TTL ของข้อความแสดงอยู่บนหน้าจอ',
      advice: 'จัดการกลุ่มที่ใกล้หมดอายุก่อน ส่วนที่หมดอายุแล้วให้ hold หรือ archive',
    },
    new_failures: {
      evidence: 'Deploy ที่เป็นต้นเหตุยังทำงานอยู่',
      advice: 'Roll back หรือ deploy โค้ดที่แก้แล้ว ดูให้แน่ว่าไม่มีข้อความล้มเหลวเพิ่ม แล้วจึงส่ง canary',
    },
    failures_in_redrive: {
      evidence: 'บั๊กนี้จะเห็นก็ต่อเมื่อ redrive แล้วบางข้อความล้มเหลวด้วย error ใหม่',
      advice: 'เริ่มด้วย canary แบบสุ่มจำนวนน้อย ถ้ามีที่ล้มเหลว ให้หยุดและแก้ก่อนส่งส่วนที่เหลือ',
    },
    stated_limit: {
      evidence: 'แท็บผู้ให้บริการระบุ rate limit ไว้แล้ว',
      advice: 'Redrive ด้วยอัตราไม่เกินนั้น และหยุดเมื่อเริ่มเกิด timeout',
    },
    not_expired: {
      evidence: 'อายุและ TTL ของข้อความแสดงอยู่บนหน้าจอ และยังไม่พ้น TTL',
      advice: 'ใช้เหตุผล “หมดอายุ” เฉพาะกับข้อความที่ไม่ผ่าน gate อายุ',
    },
  },
  advice: {
    stillWanted: 'ทั้งนี้ก่อน redrive ต้องตรวจฐานข้อมูลของเรา และเว้นงานที่ถูกยกเลิกหรือทีม support ทำให้แล้ว',
    no_gates: 'เลือกทีละกลุ่ม ตรวจหลักฐานของกลุ่มนั้น แล้ว redrive ผ่าน gate',
    undecided: 'Redrive, archive หรือ hold ให้ครบทุกกลุ่มก่อนปิด การ hold พร้อมเหตุผลก็นับเป็นการตัดสินใจ',
  },
  lessons: {
    timeout: 'ทำไม timeout จึงแปลว่าไม่รู้ผล',
    reconciliation: 'การกระทบยอดกับรายงานของผู้ให้บริการ',
    beforeEffect: 'ล้มเหลวก่อนเกิด side effect',
    afterEffect: 'ล้มเหลวหลังเกิด side effect',
    copies: 'หลายข้อความ แต่เป็นงานเดียว',
    stale: 'งานที่ไม่ต้องทำแล้ว',
    ttl: 'ข้อความหมดอายุ (TTL)',
    remediation: 'ทำไมต้องแก้ต้นเหตุก่อน',
    canary: 'Canary และการจำกัดอัตรา redrive',
    gates: 'ทำไมต้องมีแต่ละ gate',
    hold: 'เมื่อไรควร hold',
  },
  truth: {
    title: 'สิ่งที่เกิดขึ้นจริง',
    table: 'ความจริงที่ซ่อนอยู่ ก่อนการ redrive',
    group: 'ประเภทและ error',
    executed: 'ทำไปแล้ว',
    unwanted: 'ไม่ต้องทำแล้ว',
    outstanding: 'ยังต้องทำ',
    evidence: 'หลักฐาน:',
    response: 'วิธีรับมือ:',
    others: 'สิ่งที่อาจเจอในแบบฝึกซ้อมและ variant อื่น',
    invented: 'เหตุการณ์เหล่านี้สมมติขึ้น โดยได้แนวคิดจาก postmortem สาธารณะเรื่อง retry และ backlog',
  },
  complications: {
    bad_deploy: {
      name: 'Deploy ที่มีบั๊ก (bad deploy)',
      evidence: 'Exception เริ่มเกิดทันทีหลัง deploy และ log แสดงว่าเกิดก่อนเรียกผู้ให้บริการ',
      response: 'Roll back หรือแก้ deploy นั้น แล้วจึง redrive',
    },
    timeouts: {
      name: 'Timeout ที่ไม่รู้ผล',
      evidence: 'รายงานของผู้ให้บริการแสดงว่าบางคำขอทำรายการไปแล้ว',
      response: 'Redrive เฉพาะที่ยังไม่ได้ทำ ส่วนที่ทำแล้วให้ archive',
    },
    report_cutoff: {
      name: 'รายงานกระทบยอด (reconciliation) ไม่ครบ',
      evidence: 'รายงานตัดยอดก่อนคำขอชุดท้าย การไม่พบในรายงานจึงพิสูจน์อะไรไม่ได้',
      response: 'สอบถามด้วย ID ถ้าระบบสอบถามล่มให้ hold',
    },
    failed_after_effect: {
      name: 'ล้มเหลวหลังเกิด side effect (dual write)',
      evidence: 'Log หรือ transcript แสดงว่าผู้ให้บริการตอบว่าสำเร็จก่อนเกิด exception แต่ฐานข้อมูลของเราไม่ได้บันทึก',
      response: 'Archive ด้วยเหตุผล “ทำไปแล้ว” และแก้ฐานข้อมูลของเราตามรายงานของผู้ให้บริการ',
    },
    partial_fix: {
      name: 'แก้ไม่ครบ (partial fix)',
      evidence: 'Canary แบบสุ่มล้มเหลวด้วย error ใหม่ เฉพาะบางสกุลเงินหรือบางภาษา',
      response: 'หยุด แก้และ deploy อีกครั้ง แล้วจึงส่งต่อ',
    },
    copies: {
      name: 'Producer ส่งข้อความซ้ำ',
      evidence: 'Message ID ต่างกัน แต่ operation ID เดียวกัน',
      response: 'Redrive เพียงหนึ่งข้อความ แล้ว archive สำเนาที่เหลือ',
    },
    superseded: {
      name: 'งานที่ไม่ต้องทำแล้ว (superseded)',
      evidence: 'ฐานข้อมูลของเราแสดงว่ายกเลิกหรือทีม support ทำให้แล้ว ซึ่งไม่มี gate ใดตรวจ',
      response: 'Archive ด้วยเหตุผล “ไม่ต้องทำแล้ว”',
    },
    short_ttl: {
      name: 'ข้อความหมดอายุ (TTL)',
      evidence: 'มีกลุ่มหนึ่งที่เวลานับถอยหลังอยู่',
      response: 'จัดการกลุ่มนั้นก่อน ส่วนที่หมดอายุแล้วให้ hold หรือ archive',
    },
    rate_limit: {
      name: 'Rate limit ของผู้ให้บริการ',
      evidence: 'ผู้ให้บริการระบุ limit ไว้ต่ำ ถ้าส่งเกินจะเกิด timeout',
      response: 'Redrive ด้วยอัตราไม่เกิน limit',
    },
  },
  routine: {
    title: 'Runbook ที่ใช้ได้กับทุก variant',
    show: 'อ่าน runbook ก่อน',
    lead: 'Variant ถัดไปอาจมีปัญหาแบบอื่น จึงใช้คำตอบของรอบนี้ซ้ำไม่ได้',
    steps: [
      'หยุดไม่ให้ล้มเหลวเพิ่ม โดย roll back โค้ดหรือ config ที่ขึ้นระบบก่อน exception แรกไม่นาน',
      'อ่าน log ตรวจฐานข้อมูลของเรา และขอรายงานจากผู้ให้บริการก่อนตัดสินใจ',
      'ตรวจทุกกลุ่ม เริ่มจากกลุ่มที่ใกล้หมดอายุ ประเภทหรือ error เดิมอาจต้องรับมือต่างออกไปในครั้งหน้า',
      'Archive งานที่ทำแล้ว ไม่ต้องทำแล้ว หรือเป็นสำเนา การไม่มีในรายงานแปลว่าไม่ได้ทำรายการเฉพาะช่วงเวลาที่รายงานครอบคลุม ส่วน timeout หลังจากนั้นให้สอบถามผู้ให้บริการ ถ้าระบบสอบถามล่มให้ hold',
      'Redrive ที่เหลือโดยไม่เกิน rate limit เริ่มด้วย canary แบบสุ่มจำนวนน้อยในแต่ละกลุ่ม ถ้ามีที่ล้มเหลวให้แก้ก่อนส่งต่อ',
      'หลังจบเหตุ ให้แก้ข้อมูลของเราและตามเรื่องที่ hold ไว้ แล้วส่ง idempotency key ไปกับทุก request เพื่อให้ redrive ครั้งหน้าไม่ทำงานซ้ำ',
    ],
  },
  newVariant: 'ลอง variant ใหม่',
  codeNote: (variant) => `ผู้สอนตรวจรหัสนี้ได้ที่หน้าสำหรับผู้สอน รหัสยืนยันว่าขั้นตอนเหล่านี้ผ่าน ${variant} แต่พิสูจน์ไม่ได้ว่าใครเล่นหรือเล่นมากี่ครั้ง`,
  noCode: {
    practice: 'รอบนี้เป็นรอบฝึก (เล่นใหม่ เล่น variant เดิมซ้ำ หรือเปิดจากลิงก์ที่แชร์มา) ถ้าต้องการรหัสยืนยันการผ่าน ต้องผ่าน variant ใหม่ในครั้งแรก',
    tooLong: 'รอบนี้มีขั้นตอนมากเกินกว่าจะเก็บในรหัสยืนยันการผ่าน ลองผ่าน variant ใหม่ด้วยขั้นตอนที่น้อยลง',
  },
  note: {
    title: 'บันทึก incident',
    lead: 'ลำดับเหตุการณ์ การตัดสินใจ ผลลัพธ์ และสิ่งที่ยัง hold อยู่ ในรูป Markdown สำหรับแนบใน ticket หรือ postmortem',
    copy: 'คัดลอกบันทึก',
    download: 'ดาวน์โหลดบันทึก',
    preview: 'ดูบันทึก',
    notCopied: 'คัดลอกอัตโนมัติไม่ได้ โปรดเลือกข้อความด้านล่างเองหรือดาวน์โหลด',
    heading: (queue, variant) => `บันทึก incident: DLQ ของ ${queue} (แบบฝึกซ้อม ${variant})`,
    practice: 'รอบนี้เป็นรอบฝึก',
    result: 'ผลลัพธ์',
    decisions: 'การตัดสินใจ',
    timeline: 'ลำดับเหตุการณ์',
    remaining: 'ยังอยู่ใน DLQ',
    followUp: 'สิ่งที่ต้องตามต่อ',
    tellCustomers: 'งานที่หมดอายุยังไม่ได้ทำ ให้แจ้งเจ้าของงานเพื่อส่งคำขอใหม่',
    handOver: (count) => `ส่งต่องานที่ยังค้างใน DLQ ${count} รายการให้ผู้รับผิดชอบ`,
    reconcile: 'แก้ฐานข้อมูลของเราให้ตรงกับบันทึกของผู้ให้บริการ เพราะงานที่ archive ด้วยเหตุผลว่าทำไปแล้ว ยังมีสถานะค้างอยู่',
    none: 'ไม่มี',
    remainder: (count, group, reason) => `${count} ข้อความ ${group}: ${reason}`,
    failedAgain: 'redrive แล้วล้มเหลว และใช้โควตา redrive หมดแล้ว',
    undecided: 'ยังไม่ได้ตัดสินใจ',
  },
};
