import * as sqs from 'aws-cdk-lib/aws-sqs';

new sqs.Queue(this, 'Orders');
