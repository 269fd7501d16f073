// The worker of the crontab lab: to spread the jobs of a crontab may take a second.
import source from 'core:crontab';
import initCrontab from 'bindings/crontab.js';
import { type Grip, HeldJob, type HeldWeek } from './crontab-hand.ts';
import { look, type Looking } from './crontab-look.ts';
import { answering } from '../../engine/worker-replies.ts';

/** What is to be looked at, or where a job is moved to; a hand that takes a job says of which crontab. */
export type Question = { id: number } & (Looking | { grip: Grip; taken?: Looking });

let job: HeldJob | undefined;

async function held(grip: Grip, taken: Looking | undefined): Promise<HeldWeek | undefined> {
  if (taken) {
    job?.drop();
    job = await HeldJob.take(taken, grip.line);
  }
  return job?.move(grip);
}

answering<Question>(initCrontab({ module_or_path: source() }), (question) => ('grip' in question ? held(question.grip, question.taken) : look(question)));
