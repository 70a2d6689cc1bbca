package main

import (
	"compat"

	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"
)

// secure applies the TLS and SASL options from the command line.
func secure(config *sarama.Config) {
	config.Net.TLS.Enable, config.Net.TLS.Config = compat.TLS != nil, compat.TLS
	login := compat.SASL
	if login == nil {
		return
	}
	sasl := &config.Net.SASL
	sasl.Enable, sasl.Mechanism = true, sarama.SASLMechanism(login.Mechanism)
	sasl.User, sasl.Password = login.Username, login.Password
	switch sasl.Mechanism {
	case sarama.SASLTypeSCRAMSHA256:
		sasl.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramClient{hash: scram.SHA256} }
	case sarama.SASLTypeSCRAMSHA512:
		sasl.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramClient{hash: scram.SHA512} }
	case sarama.SASLTypeOAuth:
		sasl.TokenProvider = fixedToken(login.Token)
	}
}

// scramClient connects sarama, which leaves SCRAM's messages to the application, to xdg-go/scram.
type scramClient struct {
	*scram.ClientConversation
	hash scram.HashGeneratorFcn
}

func (client *scramClient) Begin(user, password, authorizationID string) error {
	credentials, err := client.hash.NewClient(user, password, authorizationID)
	if err == nil {
		client.ClientConversation = credentials.NewConversation()
	}
	return err
}

type fixedToken string

func (token fixedToken) Token() (*sarama.AccessToken, error) {
	return &sarama.AccessToken{Token: string(token)}, nil
}
