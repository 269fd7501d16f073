// The final review's text, in English. Options are shown in this order, and their names are stored.
// A story marks no term whose definition would answer its question.
import { translated } from '../../ui/text/language.ts';

export const words = {
  lead: 'Ten new stories, each about an idea from the course. Any score finishes this stop.',
  number: (number: number, total: number) => `Question ${number} of ${total}`,
  choose: 'Choose one answer.',
  right: 'Right.',
  wrong: 'Not quite.',
  answerIs: (label: string) => `The answer is “${label}”.`,
  rightAnswer: 'Right answer',
  yourAnswer: 'Your answer',
  next: 'Next question',
  showResult: 'See your result',
  revisit: 'Revisit',
  questions: {
    coupon: {
      story:
        'An [#agent:AI agent]’s [#toolCall:tool call] to issue a coupon is in the [#dlq:DLQ]. The tool parses its arguments, then calls the coupon service. Each attempt’s [#appLog:log] ends with a parse error. The parser is fixed, and the owner has approved a [#redrive:redrive].',
      question: 'The customer is still waiting. What do you do?',
      options: {
        hold: {
          label: 'Hold it until the service reports the coupon',
          why: 'The service was never called, so that report will never come.',
        },
        redrive: { label: 'Redrive it once', why: 'No attempt made the call, so you know that there was no [#effect:side effect].' },
        archive: { label: 'Archive it to avoid a second coupon', why: 'There was no first coupon, so the customer would get nothing.' },
      },
    },
    'top-up': {
      story:
        'On Monday morning, a call to top up a phone timed out. It is now Thursday. The carrier’s lookup covers the last 24 hours, and it issues a complete report after each day.',
      question: 'What can show whether the top-up happened?',
      options: {
        report: { label: 'Monday’s report', why: 'It is the carrier’s own record, and it covers the time of the call.' },
        lookup: { label: 'A lookup by operation ID', why: 'After 24 hours it answers “not found”, even for a successful top-up.' },
        log: { label: 'The consumer’s log', why: 'It shows the timeout, but not what the carrier did.' },
      },
    },
    label: {
      story:
        'A [#producer:producer]’s bug left the address out of a request for a shipping label. The [#consumer:consumer] rejected it, and it is in the [#dlq:DLQ]. Only the producer can read the address.',
      question: 'What gets the label printed?',
      options: {
        consumer: { label: 'Fix the consumer, then redrive', why: 'The consumer was right to reject it, and cannot know the address.' },
        producer: { label: 'Fix the producer, then redrive', why: 'A [#redrive:redrive] sends the same body, which still has no address.' },
        publish: {
          label: 'Fix the producer, then send a new message',
          why: 'A redrive cannot add the address, so the fixed producer sends a new message, and you [#archive:archive] the old one.',
        },
      },
    },
    gift: {
      story:
        'Each customer may claim one welcome gift. Every tap on Claim [#publish:publishes] an [#event:event] with a new event ID, and some people tap twice. The gift service accepts an idempotency key, and keeps it forever.',
      question: 'What do you build the key from?',
      options: {
        event: { label: 'The event ID', why: 'It stops a redelivery, but two taps have two IDs and send two gifts.' },
        customer: {
          label: 'The customer ID',
          why: 'The operation is this customer’s one gift, so every tap and retry gets the same [#idempotencyKey:key].',
        },
        both: { label: 'Both IDs together', why: 'The key changes whenever the event ID does, so two taps send two gifts.' },
      },
    },
    stock: {
      story:
        'The stock count is 10, and one item is sold. The [#consumer:consumer] skips [#event:event] IDs that it has saved. It [#commit:commits] this event’s ID, and crashes before it subtracts the item. The [#broker:broker] redelivers the event.',
      question: 'What is the stock count in the end?',
      options: {
        eight: { label: '8 items', why: 'That takes two subtractions, and the first attempt made none.' },
        nine: { label: '9 items', why: 'You would get 9 if the ID and the subtraction were in one [#transaction:transaction].' },
        ten: { label: '10 items', why: 'The redelivery finds the saved ID and is skipped, so the sale is never counted.' },
      },
    },
    booking: {
      story:
        'A clinic [#commit:commits] a booking and its [#outbox:outbox] row together. The [#relay:relay] publishes the [#event:event], gets the [#broker:broker]’s [#publisherConfirm:confirm], and crashes before it marks the row as sent. It restarts. The consumer sends an SMS for each event, and nothing removes duplicates.',
      question: 'How many SMS does the patient get?',
      options: {
        none: { label: 'None', why: 'The broker had already accepted the event, so the crash cannot lose it.' },
        one: { label: 'One', why: 'An outbox prevents a lost event, but not a duplicate.' },
        two: { label: 'Two', why: 'The row still looks unsent, so the relay publishes it again.' },
      },
    },
    parcel: {
      story:
        'A parcel has three [#event:events]: Packed, Shipped and Delivered. Packed fails and moves to the [#dlq:DLQ], and the others succeed. Later you [#redrive:redrive] it, and it succeeds. The consumer skips IDs that it has processed, and otherwise overwrites the status.',
      question: 'Which status does the customer see?',
      options: {
        packed: { label: 'Packed', why: 'Its ID was never processed, so the old status overwrites the newest.' },
        shipped: { label: 'Shipped', why: 'A redrive sends only that message, and does not repeat the next one.' },
        delivered: {
          label: 'Delivered',
          why: 'Keeping it takes a [#versionGuard:version guard], because an ID table stops only duplicates.',
        },
      },
    },
    photos: {
      story:
        'Photo uploads are spread evenly over six [#partition:partitions]. Five keep up. The sixth has been at the same [#offset:offset] for an hour, and its [#consumer:consumer] keeps logging “corrupt image”.',
      question: 'What gets that partition moving?',
      options: {
        key: { label: 'Choose a better partition key', why: 'That fixes a [#hot:hot partition], but this traffic is already even.' },
        dlq: { label: 'Move failures to a DLQ', why: 'One [#poison:poison message] blocks the rest, until it is moved out of their way.' },
        backoff: {
          label: 'Retry with backoff and jitter',
          why: 'That helps an overloaded service, but a corrupt image fails however long you wait.',
        },
      },
    },
    'welcome-email': {
      story:
        'Inside one Kafka transaction, a [#consumer:consumer] sends a welcome email, writes a “member added” [#event:event] and commits its [#offset:offset]. It crashes just before the commit, restarts, and then succeeds. Downstream consumers use read_committed.',
      question: 'What arrives twice?',
      options: {
        nothing: { label: 'Nothing', why: 'Aborting a [#kafkaTransaction:Kafka transaction] cannot take back an email that was sent.' },
        email: {
          label: 'Only the email',
          why: 'The transaction covers only Kafka, so the email needs its own [#idempotencyKey:idempotency key].',
        },
        both: { label: 'The email and the event', why: 'The first event was aborted, and read_committed hides it.' },
      },
    },
    birthday: {
      story:
        'A daily job sends birthday vouchers through a provider. The [#leader:leader] sends one, and crashes before it records that. A new leader takes over the unfinished job, and sends it again.',
      question: 'What would have prevented the second voucher?',
      options: {
        fencing: {
          label: 'A fencing token that the provider checks',
          why: 'It rejects a replaced leader, but here each sender was the leader at the time.',
        },
        key: {
          label: 'An idempotency key that the provider checks',
          why: 'Both leaders build the same key from customer and date, so the provider can skip the second call.',
        },
        lease: {
          label: 'A lease that is renewed during the job',
          why: 'A crashed leader stops renewing, so the next one still repeats the job.',
        },
      },
    },
  },
};

export type ReviewText = typeof words;

export const reviewTexts = translated<ReviewText>(words);
