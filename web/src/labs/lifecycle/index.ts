// What other labs may use of the main lab. To show its element, name it under `embeds` in the manifest.

export { LifecycleEngine } from './engine/lifecycle-client.ts';
export { optionsIn, withOptions } from './engine/link-options.ts';
export type { LifecycleLabElement } from './lifecycle-lab.ts';
export { otherViews } from './navigation/other-views.ts';
export { answerCode } from './parts/result/code.ts';
export { stepsOf } from './parts/result/steps.ts';
export { COURSE, scenarioOf, withEffectHappened, withEffectUnknown, withSteps } from './scenario/link.ts';
export { labWords } from './words.en.ts';
