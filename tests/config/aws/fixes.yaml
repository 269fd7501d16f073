# Every kind of fix, in each YAML style.
Transform: AWS::Serverless-2016-10-31
Parameters:
    Visibility: { Type: Number, Default: 20 }
    Role: { Type: String }
Globals:
    Function:
        Runtime: python3.13
        Handler: index.handle
        Timeout: 60
Resources:
    Bare:
        Type: AWS::SQS::Queue

    # A flow mapping.
    Flow: { Type: AWS::SQS::Queue, Properties: { Tags: [{ Key: a, Value: b }] } }
    Empty:
        Type: AWS::SQS::Queue
        Properties: {}
    Ordered:
        Type: AWS::SQS::Queue
        Properties:
            FifoQueue: true
            VisibilityTimeout: "70" # seconds
            Tags:
            - Key: team
              Value: >-
                billing
    Shared:
        Type: AWS::SQS::Queue
        Properties:
            VisibilityTimeout: !Ref Visibility
            MessageRetentionPeriod: 600
            RedrivePolicy: { deadLetterTargetArn: !GetAtt Failed.Arn, maxReceiveCount: 1 }
    Patient:
        Type: AWS::SQS::Queue
        Properties:
            VisibilityTimeout: 43200
            RedrivePolicy: { deadLetterTargetArn: !GetAtt Failed.Arn, maxReceiveCount: 10 }
    Failed:
        Type: AWS::SQS::Queue
        Properties:
            MessageRetentionPeriod: 3600
    Topic:
        Type: AWS::SNS::Topic
        Properties:
            Subscription: [{ Protocol: lambda, Endpoint: !GetAtt Plain.Arn }]
    Worker:
        Type: AWS::Serverless::Function
        Properties:
            InlineCode: pass
            Events:
                Bare:
                    Type: SQS
                    Properties:
                        Queue: !GetAtt Bare.Arn
                        BatchSize: 50
                Ordered:
                    Type: SQS
                    Properties:
                        Queue: !GetAtt Ordered.Arn
                        MaximumBatchingWindowInSeconds: 5
                        ScalingConfig: { MaximumConcurrency: 1 }
                Alerts: { Type: SNS, Properties: { Topic: !Ref Topic } }
    Plain:
        Type: AWS::Lambda::Function
        Properties:
            Role: !Ref Role
            Runtime: python3.13
            Handler: index.handle
            Timeout: 30
            ReservedConcurrentExecutions: 4
            Code:
                ZipFile: |
                    def handle(event, context):
                        pass
    Source:
        Type: AWS::Lambda::EventSourceMapping
        Properties:
            FunctionName: !Ref Plain
            EventSourceArn: !GetAtt [Shared, Arn]
