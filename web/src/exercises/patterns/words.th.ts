// The text of the messaging pattern exercises in Thai.
import type { PatternExercisesText } from './words.en.ts';

export const words: PatternExercisesText = {
  reproduces: 'จำลองปัญหาให้เกิด',
  keeps: 'แก้การออกแบบจนถูกต้องทุกกรณี',
  maxOffsetCommits: (limit) => `commit offset ไม่เกิน ${limit} ครั้ง`,
  maxStoredIds: (limit) => `ครบหนึ่งปีเก็บ ID ไม่เกิน ${limit}`,
};
