// The English text of the Teach page's exercise editor. The template's text goes into JSON unescaped, so it has no double quotes.
import { translated } from '../../ui/text/language.ts';

export const words = {
  title: 'Your own exercises',
  lead: 'Adapt the template and send its link to your class. Students solve it on this site and hand in a code, which the gradebook above verifies.',
  write: 'Write an exercise',
  field: 'Exercise JSON',
  preview: 'Preview',
  create: 'Create link',
  reset: 'New from template',
  replaceDraft: 'Replace your draft? It has changes that are not in a saved exercise.',
  previewTitle: 'What students see',
  link: 'Link for students',
  copy: 'Copy link',
  copied: 'Link copied.',
  notCopied: 'The browser did not allow copying. Select the link and copy it.',
  containsSolution: 'The link contains the whole exercise, including its solution. A student who decodes it can read the solution.',
  onDisk: 'This link points to a file on your computer, which students cannot open. Create the link on the published site.',
  tooLong: 'The exercise is too long for a link. Shorten its text, or keep only one language.',
  unedited: 'This is the unedited template. Its link is not graded until you edit the exercise and create the link again.',
  outcomes: {
    added: (title: string) => `“${title}” is in the gradebook.`,
    known: (title: string) => `“${title}” is already in the gradebook.`,
    reworded: (title: string) =>
      `This updates “${title}”: the grading is the same, so codes from both links count as one exercise. For a separate exercise, change "name".`,
    revised: (title: string) =>
      `“${title}” is in the gradebook. A link that you sent earlier still opens the earlier exercise, which stays in the list so that its codes count. Remove that one if you never sent it.`,
  },
  failed: 'The exercise checker did not load. Check your connection and reload the page.',
  unsaved: 'This browser could not save your work, so it is lost when you leave. Keep a copy of the JSON or the link.',
  saved: 'In the gradebook',
  savedLead: 'The list is stored in this browser only. On another computer, add the link that you sent, or the JSON file.',
  unreadable: 'Unreadable. Select Edit to see why.',
  edit: 'Edit',
  remove: 'Remove',
  confirmRemove: (title: string) => `Remove “${title}”? Its codes cannot be graded until you add its link or file again.`,
  addField: 'Link of an exercise',
  add: 'Add to gradebook',
  open: 'Open JSON files',
  template: {
    title: 'The stuck payment',
    story: 'The consumer cannot read schema v2, so a payment is in the DLQ. Get it processed without a refused redrive.',
    goals: ['Reach SUCCEEDED', 'No gate refuses'],
    hint: 'Select v2, Fixed and Approved before you redrive.',
    done: 'You fixed the consumer first, so one redrive was enough.',
  },
  reference: {
    fieldsTitle: 'Fields',
    fields: {
      text: 'What students read, under "en", "th" or both: the title, the task ("story"), one sentence for each goal, the hints, and "done" once it is solved.',
      start:
        '"steps" have already happened: "c" starts in the DLQ, and "" in the queue. The "rules" p3-1-12 allow 3 receives and 1 redrive, with a TTL of 12 ticks.',
      allowed: 'The controls that students get; see Steps.',
      goal: 'The conditions that are graded. All must be met; see Goals.',
      solution: 'Steps that meet the goals from the start. They show that it can be solved; students may take other steps.',
      name: 'Appears in the codes. Give each exercise its own. Leave the remaining fields as they are.',
      scenario:
        'Optional, in place of "start": your own message. Select Create a scenario above, and paste the link from Share. A link from Share also works as the solution’s "steps".',
    },
    stepsTitle: 'Steps',
    stepsLead:
      'Join steps with ~; each must change something. The message is a payment in schema v2, and the consumer supports only v1. A redrive from the DLQ needs s1-2, a and f, no unknown side effect, and an age below the TTL.',
    columns: ['Step', 'Action', 'In "allowed"'],
    steps: {
      receive: 'Receive once',
      cycle: 'From READY, receive until it succeeds or moves to the DLQ',
      schemas: 'Support schemas v1 and v2',
      approve: 'Approve; withdraw the approval',
      fix: 'Mark as fixed; as not fixed',
      effect: 'The side effect is unknown; is ruled out',
      clock: 'Advance one tick; set the clock to 11',
      redrive: 'Redrive',
      consume: 'Consume the redriven message',
      hold: 'Hold in DLQ, as the last step for a HOLD goal',
    },
    goalsTitle: 'Goals',
    goals: {
      ends: 'The message ends in this state. Others are RETRY, QUARANTINED (in the DLQ) and REDRIVEN.',
      refused: 'A gate refuses it for this reason. Others include approval_required, unfixed and unknown_effect.',
      hold: 'The student holds it in the DLQ, and this is the reason of the first failing gate.',
      never: 'No gate refuses at any step.',
      some: 'The student uses this control.',
      count: 'It is received exactly this often; "redrives" counts redrives.',
    },
  },
};

export type AuthoringWords = typeof words;
export const authoringWords = translated<AuthoringWords>(words);
