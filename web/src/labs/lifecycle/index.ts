// What other labs may use of the main lab. To show its element, name it under `embeds` in the manifest.
export { answerCode } from './code.ts';
export { LifecycleEngine } from './lifecycle-client.ts';
export type { LifecycleLabElement } from './lifecycle-lab.ts';
export { optionsIn, withOptions } from './link-options.ts';
export { COURSE, scenarioOf, withEffectHappened, withEffectUnknown, withSteps } from './scenario/link.ts';
export { stepsOf } from './steps.ts';
export { otherViews } from './views.ts';
export { labWords } from './words.en.ts';
